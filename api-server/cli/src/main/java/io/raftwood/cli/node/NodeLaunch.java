package io.raftwood.cli.node;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the development cluster starts a node's process.
 *
 * @param jvmFlags before the main class
 * @param classPath of the JVM
 * @param mainClass gets {@code server --config FILE}
 */
public record NodeLaunch(List<String> jvmFlags, String classPath, String mainClass) {
  private static final Path SETSID = Path.of("/usr/bin/setsid");
  private static final Pattern BENCH_JAR = Pattern.compile("/(bench|HdrHistogram)-[^/]*\\.jar$");
  private static final String USE_CLASS_DATA = "-XX:SharedArchiveFile=";
  private static final String OWNER = "raftwood.owner";
  private static final String CLASS_DATA_LOG = "-Xlog:cds";

  /** Also uses the JIT's method profiles in it, with which a new node is soon at full speed. */
  private static final String USE_PROFILES = "-XX:AOTCache=";

  private static final String PROFILES_FILE = "-XX:AOTConfiguration=";

  public NodeLaunch {
    jvmFlags = List.copyOf(jvmFlags);
  }

  /**
   * The launch of this program with the flags that the launcher gives {@code raftwood server}: this
   * JVM's system properties, module options and class data ({@code ClassDataCommand}), then the
   * heap and collector flags, which the launcher passes in RAFTWOOD_SERVER_FLAGS, then
   * RAFTWOOD_JAVA_OPTS.
   */
  public static NodeLaunch ofThisProgram(Map<String, String> environment, Class<?> mainClass) {
    List<String> flags = new ArrayList<>();
    for (String flag : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
      if (flag.startsWith(USE_CLASS_DATA)) {
        flags.add(USE_PROFILES + flag.substring(USE_CLASS_DATA.length()));
      } else if (flag.startsWith("-D") || flag.startsWith("--") || isAboutClassData(flag)) {
        flags.add(flag);
      }
    }
    flags.addAll(arguments(environment.getOrDefault("RAFTWOOD_SERVER_FLAGS", "")));
    flags.addAll(arguments(environment.getOrDefault("RAFTWOOD_JAVA_OPTS", "")));
    return new NodeLaunch(
        flags, nodeClassPath(System.getProperty("java.class.path")), mainClass.getName());
  }

  private static List<String> arguments(String text) {
    return Arrays.stream(text.split("\\s+")).filter(word -> !word.isEmpty()).toList();
  }

  private static boolean isAboutClassData(String flag) {
    return flag.startsWith(USE_CLASS_DATA)
        || flag.startsWith(USE_PROFILES)
        || flag.startsWith(CLASS_DATA_LOG);
  }

  /** A copy with additional JVM flags, which take precedence. */
  public NodeLaunch with(List<String> more) {
    List<String> flags = new ArrayList<>(jvmFlags);
    flags.addAll(more);
    return new NodeLaunch(flags, classPath, mainClass);
  }

  /** A copy whose node {@linkplain #endWithOwner ends} with this process, however that ends. */
  public NodeLaunch owned() {
    return with(List.of("-D" + OWNER + "=" + ProcessHandle.current().pid()));
  }

  /** If this process was launched as {@link #owned}, has it halt when its owner is gone. */
  public static void endWithOwner() {
    Long owner = Long.getLong(OWNER);
    if (owner != null) {
      ProcessHandle.of(owner)
          .map(ProcessHandle::onExit)
          .orElseGet(() -> CompletableFuture.completedFuture(null))
          .thenRun(() -> Runtime.getRuntime().halt(1));
    }
  }

  /** A copy whose JVM writes the input of {@link #classDataCommand} to {@code record}. */
  public NodeLaunch recording(Path record) {
    List<String> flags = withoutClassData();
    flags.addAll(List.of("-XX:AOTMode=record", PROFILES_FILE + record));
    return new NodeLaunch(flags, classPath, mainClass);
  }

  /**
   * The command that makes class data of {@code record}, for this JVM, these flags and this class
   * path, and writes it into {@code file}; it prints only what went wrong.
   */
  public List<String> classDataCommand(Path record, Path file) {
    List<String> command = new ArrayList<>();
    command.add(java());
    command.addAll(withoutClassData());
    command.addAll(List.of("-XX:AOTMode=create", PROFILES_FILE + record, USE_PROFILES + file));
    // Otherwise the JVM warns about every class that it skips.
    command.add("-Xlog:all=off,all=error:stderr");
    command.addAll(List.of("-cp", classPath));
    return command;
  }

  private List<String> withoutClassData() {
    List<String> flags = new ArrayList<>(jvmFlags);
    flags.removeIf(NodeLaunch::isAboutClassData);
    return flags;
  }

  /** The command line of a node. */
  public List<String> command(Path configFile) {
    return command(List.of("server", "--config", configFile.toString()));
  }

  /** Like {@link #command(Path)}, but with arbitrary {@code arguments}. */
  public List<String> command(List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(java()));
    command.addAll(jvmFlags);
    command.addAll(List.of("-cp", classPath, mainClass));
    command.addAll(arguments);
    return command;
  }

  /**
   * Runs {@code command} by setsid if available, so that Ctrl-C reaches only this process, which
   * stops the other gracefully, and so that a detached one outlives the terminal.
   */
  public static List<String> inOwnSession(List<String> command) {
    return SETSID.toFile().canExecute()
        ? Stream.concat(Stream.of(SETSID.toString()), command.stream()).toList()
        : command;
  }

  private static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /** The absolute class path that the launcher gives a node; class data matches no other. */
  static String nodeClassPath(String classPath) {
    return Arrays.stream(classPath.split(File.pathSeparator))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .filter(entry -> !BENCH_JAR.matcher(entry).find())
        .collect(Collectors.joining(File.pathSeparator));
  }
}
