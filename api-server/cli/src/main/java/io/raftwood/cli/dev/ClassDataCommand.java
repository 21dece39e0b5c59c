package io.raftwood.cli.dev;

import io.raftwood.bench.load.DurationConverter;
import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.CliContext;
import io.raftwood.cli.node.NodeLaunch;
import io.raftwood.concurrent.Daemons;
import io.raftwood.storage.DurableFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code raftwood class-data}: runs temporary nodes ({@link TrainingRun}) and saves an AOT cache to
 * speed up later starts. The cache is valid for one JVM and one class path, so it is made where the
 * program is installed; the JVM ignores one that does not match.
 */
@Command(
    name = "class-data",
    mixinStandardHelpOptions = true,
    description = {
      "Creates the JVM's AOT cache, which saves later starts a third of their CPU time or more.",
      "Runs two temporary nodes under load for 90 seconds, and saves the loaded classes and the"
          + " JIT's method profiles, so nodes also reach full speed sooner.",
      "Run it once after an installation or upgrade; it needs 80 MB. Without it, a node makes a"
          + " simpler cache in the background."
    })
public final class ClassDataCommand implements Callable<Integer> {
  private static final Duration BACKGROUND_LOAD = Duration.ofSeconds(3);

  /** The directory may be copied to, or shared with, a machine that has another processor. */
  private static final List<String> NO_MACHINE_CODE =
      List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching");

  private final CliContext context;
  @Spec private CommandSpec spec;

  @Option(
      names = "--file",
      required = true,
      paramLabel = "FILE",
      description = "Output file; the launcher sets its own.")
  private Path file;

  @Option(
      names = "--load",
      paramLabel = "TIME",
      defaultValue = "90s",
      converter = DurationConverter.class,
      description = {
        "How long the nodes are under load (default: ${DEFAULT-VALUE}).",
        "With a shorter run, new nodes take longer to reach full speed."
      })
  private Duration load;

  /** A short run for a node, which holds this process' input open for as long as it lives. */
  @Option(names = "--background", hidden = true)
  private boolean background;

  public ClassDataCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (load.toSeconds() < 1) {
      throw new ParameterException(spec.commandLine(), "--load: at least 1s");
    }
    Path target = file.toAbsolutePath();
    try {
      // Beside the target: class data is code, and so must not pass through a shared directory.
      Path directory = Files.createTempDirectory(target.getParent(), target.getFileName() + ".");
      Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(directory), "clean-up"));
      if (background) {
        Daemons.start("input", ClassDataCommand::exitAtEndOfInput);
      }
      // The launcher compares this time with that of the jars, which may be rebuilt meanwhile.
      FileTime began = Files.getLastModifiedTime(directory);
      Path made = Files.setLastModifiedTime(makeIn(directory), began);
      Files.move(made, target, StandardCopyOption.ATOMIC_MOVE);
      return ExitCode.OK;
    } catch (IOException e) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "cannot write class data to "
              + target
              + ": "
              + IoErrors.reason(e)
              + "; nodes start without it, but more slowly");
    }
  }

  private Path makeIn(Path directory) throws IOException {
    NodeLaunch launch = context.launch().get().with(background ? NO_MACHINE_CODE : List.of());
    Path record = directory.resolve("record");
    Path made = directory.resolve("made");
    TrainingRun.in(directory)
        .run(
            launch.recording(record),
            launch.with(background ? List.of("-XX:TieredStopAtLevel=1") : List.of()),
            background ? BACKGROUND_LOAD : load,
            spec.commandLine().getErr());
    make(launch.classDataCommand(record, made));
    return made;
  }

  private static void exitAtEndOfInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // That is its end, too.
    }
    System.exit(ExitCode.FAILED);
  }

  private void cleanUp(Path directory) {
    List<ProcessHandle> children = ProcessHandle.current().children().toList();
    children.forEach(ProcessHandle::destroyForcibly);
    children.forEach(child -> child.onExit().join());
    try {
      DurableFiles.deleteTree(directory);
    } catch (IOException e) {
      spec.commandLine().getErr().println("cannot delete " + IoErrors.describe(directory, e));
    }
  }

  private static void make(List<String> command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      int code = process.waitFor();
      if (code != 0) {
        throw new IOException(
            "'" + String.join(" ", command) + "' ended with " + code + ": " + said);
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      throw new InterruptedIOException("interrupted");
    }
  }
}
