package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for deleting all records with a prefix instead of a single one. */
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
   * Whether {@code --prefix} is given.
   *
   * @param named whether a single record is named too
   * @throws CommandFailedException (usage) if the options contradict each other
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

  /** The keys with the prefix. */
  Selection keys(ChangeOptions options) {
    Bytes start = start(options);
    return Selection.prefix(KvTarget.keysWith(start), Optional.empty(), start);
  }

  /** The records of {@code table} with the prefix; {@code what} is their plural noun. */
  Selection records(ChangeOptions options, String what, String table) {
    Bytes start = start(options);
    return Selection.prefix(KvTarget.recordsWith(what, table, start), Optional.of(table), start);
  }

  boolean isGiven() {
    return prefix.isPresent();
  }

  Bytes start(DataFlags options) {
    return options.bytes("--prefix", prefix.orElse(""));
  }

  /**
   * Asks on {@code in} whether to delete {@code count} of {@code what}, unless there is no need.
   *
   * @throws CommandFailedException if the user declines
   */
  void confirm(KvSession session, long count, String what, InputStream in) {
    if (yes || count == 0) {
      return;
    }
    session.warn(count + " " + what + ": delete them? Type yes:");
    try {
      String line =
          new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)).readLine();
      if (line == null || !List.of("y", "yes").contains(line.strip().toLowerCase(Locale.ROOT))) {
        throw new CommandFailedException(ExitCode.FAILED, "nothing was deleted");
      }
    } catch (IOException e) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "nothing was deleted: there is no terminal to ask for confirmation; use --yes");
    }
  }
}
