package io.raftwood.cli.command;

import java.util.Optional;
import picocli.CommandLine.Option;

/** {@code --limit} of the commands that list results. */
public final class LimitOption {
  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of results (default: all).")
  private Optional<Long> limit = Optional.empty();

  /** The limit, at least 1; {@code Long.MAX_VALUE} without the option. */
  public long most() {
    if (limit.isPresent() && limit.get() < 1) {
      throw CommandFailedException.usage("--limit: " + limit.get() + " is below 1");
    }
    return limit.orElse(Long.MAX_VALUE);
  }
}
