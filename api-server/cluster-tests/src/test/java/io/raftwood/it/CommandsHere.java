package io.raftwood.it;

import io.raftwood.cli.RaftwoodMain;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.node.CliContext;
import io.raftwood.cli.node.NodeLaunch;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Commands against a cluster, run in this process: a JVM for each would cost more than they do. */
public final class CommandsHere {
  private final Map<String, String> environment;

  /** Against {@code cluster}'s nodes. */
  public CommandsHere(Cluster cluster) {
    this(Map.of("RAFTWOOD_ENDPOINTS", CliProcess.endpoints(cluster), "RAFTWOOD_TIMEOUT", "60"));
  }

  public CommandsHere(Map<String, String> environment) {
    this.environment = environment;
  }

  /**
   * What a run came to.
   *
   * @param exitCode what a process would have ended with
   * @param out standard output
   * @param err standard error
   */
  public record Ending(int exitCode, String out, String err) {
    /** The output of a run that ended with 0; anything else is a failure. */
    public String ok() {
      if (exitCode != 0) {
        throw new AssertionError("exit code " + exitCode + ": " + out + err);
      }
      return out;
    }
  }

  /** Runs the words of {@code line}. */
  public Ending run(String line) {
    return run(line, "");
  }

  /** Runs the command with {@code input} as standard input. */
  public Ending run(String line, String input) {
    return run(line, input, new ByteArrayOutputStream());
  }

  /** Runs the command, and calls {@code meanwhile} when it first prints. */
  public Ending run(String line, Runnable meanwhile) {
    return run(
        line,
        "",
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] bytes, int from, int length) {
            if (size() == 0 && length > 0) {
              meanwhile.run();
            }
            super.write(bytes, from, length);
          }
        });
  }

  private Ending run(String line, String input, ByteArrayOutputStream out) {
    StringWriter err = new StringWriter();
    CliContext context =
        new CliContext(
            config -> 1,
            () -> new NodeLaunch(List.of(), "", ""),
            environment,
            new StandardStreams(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                out,
                () -> false,
                () -> false));
    int exitCode =
        new RaftwoodMain(context)
            .execute(
                new PrintWriter(out, true, StandardCharsets.UTF_8),
                new PrintWriter(err, true),
                line.split(" "));
    return new Ending(exitCode, out.toString(StandardCharsets.UTF_8), err.toString());
  }
}
