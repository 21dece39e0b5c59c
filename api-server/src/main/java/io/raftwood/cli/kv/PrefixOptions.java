package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options of the commands that delete: all records whose names begin alike, in place of one. */
final class PrefixOptions {
  @Option(
      names = "--prefix",
      paramLabel = "P",
      description =
          "Delete all names that begin with P (see --encoding), after showing their count"
              + " and asking for confirmation.")
  private Optional<String> prefix = Optional.empty();

  @Option(names = "--yes", description = "With --prefix: do not ask for confirmation.")
  private boolean yes;

  /**
   * Whether records are meant by what they begin with.
   *
   * @param named whether a record is named, too
   * @throws CommandFailedException (usage) when that is contradictory
   */
  boolean areGiven(ChangeOptions options, boolean named) {
    if (prefix.isPresent() && named) {
      throw CommandFailedException.usage("give either a name or --prefix, not both");
    }
    if (prefix.isPresent()) {
      options.requireCommon();
    }
    return prefix.isPresent();
  }

  /** The keys that are meant. */
  Selection keys(ChangeOptions options) {
    Bytes start = start(options);
    return Selection.prefix(KvTarget.keysWith(start), Optional.empty(), start);
  }

  /** The records of {@code table} that are meant; {@code what} they are, as people say. */
  Selection records(ChangeOptions options, String what, String table) {
    Bytes start = start(options);
    return Selection.prefix(KvTarget.recordsWith(what, table, start), Optional.of(table), start);
  }

  private Bytes start(ChangeOptions options) {
    return options.bytes("--prefix", prefix.orElse(""));
  }

  /** Whether nobody is to be asked. */
  boolean yes() {
    return yes;
  }
}
