package io.raftwood.cli.admin;

import io.raftwood.cli.client.ConnectionOptions;
import java.time.Duration;
import picocli.CommandLine.Option;

/** Options of every admin command. */
final class AdminOptions extends ConnectionOptions {
  @Option(
      names = {"-o", "--output"},
      defaultValue = "table",
      description = "One of: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  private Output output;

  @Option(
      names = "--timeout",
      defaultValue = "30",
      paramLabel = "SECONDS",
      description = "Timeout for each node (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds;

  /** How a result is printed. */
  enum Output {
    /** For people. */
    table,
    /** For programs: the node's answer as it is. */
    json
  }

  /** Whether the node's answer is wanted as it is. */
  boolean json() {
    return output == Output.json;
  }

  /** How long to wait for each node. */
  Duration timeout() {
    return Duration.ofSeconds(timeoutSeconds);
  }
}
