package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.command.CommandFailedException;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for deleting a range of records instead of a single one. */
final class RangeOptions extends PrefixOptions {
  private static final String NAMES = "--prefix, --from, --to or --all";

  @Option(
      names = "--from",
      paramLabel = "NAME",
      description = "Like --prefix: the names from NAME on, inclusive.")
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--to",
      paramLabel = "NAME",
      description = "Like --prefix: the names before NAME.")
  private Optional<String> to = Optional.empty();

  @Option(names = "--all", description = "Like --prefix: all names.")
  private boolean all;

  /**
   * Whether a range is given.
   *
   * @param named whether a single record is named too
   * @throws CommandFailedException (usage) if the options contradict each other
   */
  boolean areGiven(ChangeOptions options, boolean named) {
    boolean bounded = prefix.isPresent() || hasEnds();
    if (all && bounded) {
      throw CommandFailedException.usage("--all takes no --prefix, --from or --to");
    }
    if (!all && !bounded) {
      return false;
    }
    if (named) {
      throw CommandFailedException.usage("give either a name or " + NAMES + ", not both");
    }
    options.requireCommon();
    return true;
  }

  /** Whether {@code --from} or {@code --to} is given. */
  boolean hasEnds() {
    return from.isPresent() || to.isPresent();
  }

  /** The selected records of {@code table}, or keys; {@code what} is their plural noun. */
  Selection select(DataFlags options, String what, Optional<String> table) {
    Map<String, Bytes> bounds = Selection.bounds(options, prefix, from, to);
    return new Selection(
        KvTarget.range(what, table, bounds), table, bounds, false, request -> request);
  }
}
