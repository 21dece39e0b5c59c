package io.raftwood.cli.admin;

import io.raftwood.cli.client.ApiClient;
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

  enum Output {
    /** Human-readable. */
    table,
    /** The node's response, unchanged. */
    json
  }

  ApiClient client() {
    return new ApiClient(endpoints(), identity(), new AdminFailover(timeout()));
  }

  boolean json() {
    return output == Output.json;
  }

  /** The timeout for each node. */
  Duration timeout() {
    return Duration.ofSeconds(timeoutSeconds);
  }
}
