package io.raftwood.cli.command;

import java.util.Optional;
import picocli.CommandLine.Option;

/** How much of a listing is wanted. */
public final class LimitOption {
  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of results (default: all).")
  private Optional<Long> limit = Optional.empty();

  /** The most that is wanted: 1 or more. */
  public long most() {
    if (limit.isPresent() && limit.get() < 1) {
      throw CommandFailedException.usage("--limit: " + limit.get() + " is below 1");
    }
    return limit.orElse(Long.MAX_VALUE);
  }
}
