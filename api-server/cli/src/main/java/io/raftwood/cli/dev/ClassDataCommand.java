package io.raftwood.cli.dev;

import io.raftwood.bench.load.DurationConverter;
import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.CliContext;
import io.raftwood.cli.node.NodeLaunch;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
      "Creates the JVM's AOT cache, which halves the CPU time of later starts.",
      "Runs two temporary nodes under load for 90 seconds, and saves the loaded classes and the"
          + " JIT's method profiles, so nodes also reach full speed sooner.",
      "Run it once after an installation or upgrade; it needs 80 MB."
    })
public final class ClassDataCommand implements Callable<Integer> {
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

  public ClassDataCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (load.toSeconds() < 1) {
      throw new ParameterException(spec.commandLine(), "--load: at least 1s");
    }
    PrintWriter err = spec.commandLine().getErr();
    Path target = file.toAbsolutePath();
    try {
      Path directory = Files.createTempDirectory("raftwood-class-data");
      Path record = directory.resolve("record");
      Path next = target.resolveSibling(target.getFileName() + ".new");
      try (TrainingRun training = TrainingRun.in(directory)) {
        NodeLaunch launch = context.launch().get();
        training.run(launch.recording(record), launch, load, err);
        make(launch.classDataCommand(record, next));
        Files.move(next, target, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(record);
        Files.deleteIfExists(directory);
        Files.deleteIfExists(next);
      }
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
