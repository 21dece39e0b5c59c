package io.raftwood.it;

import io.raftwood.bench.process.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The program as it is shipped: the jars that the build has put together, and class data made of
 * them once for all tests, because these start hundreds of nodes. Where a test is not run by the
 * build ({@code raftwood.it.lib} is not set), the classes of this JVM stand in.
 */
public final class PackagedProgram {
  public static final String MAIN_CLASS = "io.raftwood.cli.RaftwoodMain";

  /** Of little use to a process that lives for a minute: the other compiler. */
  public static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

  /** Nodes warm up only if their environment has this variable. */
  public static final String WARM_UP = "RAFTWOOD_NODE_WARM_UP";

  /** Likewise, a node listens before it founds a cluster alone only with this one. */
  public static final String FOUNDING_WAIT = "RAFTWOOD_CLUSTER_FOUNDING_WAIT";

  private static final List<String> INHERITED_FLAGS =
      List.of("--", "-Dcom.google.protobuf.", "-XX:+UseTransparentHugePages");

  private static final Optional<PackagedProgram> INSTANCE = find();

  private final Path lib;
  private final Path classData;

  private PackagedProgram(Path lib) {
    this.lib = lib;
    this.classData = lib.resolveSibling("it.jsa");
  }

  /**
   * Starts {@code raftwood server} with {@code node}'s configuration; does not wait.
   *
   * @param program which build, as {@link #javaOptions} says it
   * @param optimized as in {@link ClusterSpec}
   */
  public static ServerProcess server(
      List<String> program, NodeFiles node, Map<String, String> environment, boolean optimized)
      throws IOException {
    Map<String, String> all = new HashMap<>(environment);
    if (program.equals(javaOptions())) {
      // They would add seconds to hundreds of starts. Earlier builds refuse the variables.
      all.putIfAbsent(WARM_UP, "0s");
      all.putIfAbsent(FOUNDING_WAIT, "0s");
    }
    return start(program, flags(optimized), node.log(), all, arguments(node, "server"));
  }

  /** Starts another command of the program with {@code node}'s configuration; does not wait. */
  public static ServerProcess command(NodeFiles node, String... arguments) throws IOException {
    return command(node, Map.of(), arguments);
  }

  /** The same with the environment of the node's server. */
  public static ServerProcess command(
      NodeFiles node, Map<String, String> environment, String... arguments) throws IOException {
    return start(flags(false), node.log(), environment, arguments(node, arguments));
  }

  private static List<String> arguments(NodeFiles node, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--config", node.config().toString()));
    return all;
  }

  private static List<String> flags(boolean optimized) {
    List<String> flags = new ArrayList<>(optimized ? List.of() : List.of(QUICK_COMPILER));
    String options = TestSettings.text("jvm-options", "-XX:+UseG1GC -Xmx512m");
    Arrays.stream(options.split("\\s+")).filter(one -> !one.isEmpty()).forEach(flags::add);
    return flags;
  }

  /**
   * Starts the program; does not wait.
   *
   * @param flags of its JVM
   * @param log gets what it prints; it works in the directory of it
   * @param environment beside that of this process, without the settings there
   */
  public static ServerProcess start(
      List<String> flags, Path log, Map<String, String> environment, List<String> arguments)
      throws IOException {
    return start(javaOptions(), flags, log, environment, arguments);
  }

  private static ServerProcess start(
      List<String> program,
      List<String> flags,
      Path log,
      Map<String, String> environment,
      List<String> arguments)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(inheritedFlags());
    command.addAll(flags);
    command.addAll(program);
    command.add(MAIN_CLASS);
    command.addAll(arguments);
    return ServerProcess.start(command, log.getParent(), log, environment);
  }

  /** What this JVM was told about libraries and huge pages holds for the program too. */
  private static List<String> inheritedFlags() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> INHERITED_FLAGS.stream().anyMatch(flag::startsWith))
        .toList();
  }

  /** What comes behind {@code java} and before the main class, for the program of this build. */
  public static List<String> javaOptions() {
    return INSTANCE
        .map(PackagedProgram::options)
        .orElseGet(() -> List.of("-cp", classPathOfThisJvm()));
  }

  /** The Java options of the program in {@code lib}, which starts too seldom for class data. */
  public static List<String> javaOptions(Path lib) {
    return List.of("-cp", new PackagedProgram(lib).jars());
  }

  /** The class path of the program of this build. */
  public static String classPath() {
    return INSTANCE.map(PackagedProgram::jars).orElseGet(PackagedProgram::classPathOfThisJvm);
  }

  private static Optional<PackagedProgram> find() {
    String lib = TestSettings.text("lib", "");
    if (lib.isEmpty() || !Files.isDirectory(Path.of(lib))) {
      return Optional.empty();
    }
    PackagedProgram program = new PackagedProgram(Path.of(lib).toAbsolutePath());
    try {
      program.makeClassData();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Optional.of(program);
  }

  private List<String> options() {
    List<String> options = new ArrayList<>();
    if (Files.exists(classData)) {
      options.addAll(
          List.of(
              "-XX:SharedArchiveFile=" + classData,
              // Moving it to a random address would take a tenth of a second at each start.
              "-XX:+UnlockDiagnosticVMOptions",
              "-XX:ArchiveRelocationMode=0",
              "-Xlog:cds=off,cds+dynamic=off,class+path=off,aot=off"));
    }
    options.addAll(List.of("-cp", jars()));
    return options;
  }

  /** In the launcher's order: class data fits only a class path that begins with a node's. */
  private String jars() {
    try (Stream<Path> files = Files.list(lib)) {
      return files
          .sorted(Comparator.comparing(PackagedProgram::isOfBench).thenComparing(Path::toString))
          .map(Path::toString)
          .collect(Collectors.joining(File.pathSeparator));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isOfBench(Path jar) {
    return jar.getFileName().toString().matches("(bench|HdrHistogram)-.*");
  }

  /** Once for each build, though several test JVMs begin at the same time. */
  private void makeClassData() throws IOException {
    Path lock = lib.resolveSibling("it.jsa.lock");
    Path log = lib.resolveSibling("it.jsa.log");
    try (FileChannel channel =
        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.lock();
      if (newest()
          <= (Files.exists(classData) ? Files.getLastModifiedTime(classData).toMillis() : 0)) {
        return;
      }
      Files.deleteIfExists(classData);
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(inheritedFlags());
      command.addAll(List.of(QUICK_COMPILER, "-cp", jars(), MAIN_CLASS, "class-data"));
      command.addAll(List.of("--file", classData.toString(), "--load", "1s"));
      ProcessBuilder builder = new ProcessBuilder(command);
      builder.environment().put("RAFTWOOD_JAVA_OPTS", QUICK_COMPILER);
      Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
      if (!process.waitFor(5, TimeUnit.MINUTES) || process.exitValue() != 0) {
        process.destroyForcibly();
        throw new AssertionError("'raftwood class-data' failed: " + Files.readString(log));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  private long newest() throws IOException {
    long newest = 0;
    try (Stream<Path> files = Files.list(lib)) {
      for (Path file : files.toList()) {
        newest = Math.max(newest, Files.getLastModifiedTime(file).toMillis());
      }
    }
    return newest;
  }

  /** Surefire hides the real class path behind a jar of its own and tells it in a property. */
  private static String classPathOfThisJvm() {
    String hidden = System.getProperty("surefire.test.class.path", "");
    String path = hidden.isEmpty() ? System.getProperty("java.class.path") : hidden;
    List<String> entries = new ArrayList<>();
    for (String entry : path.split(File.pathSeparator)) {
      entries.add(Path.of(entry).toAbsolutePath().toString());
    }
    return String.join(File.pathSeparator, entries);
  }
}
