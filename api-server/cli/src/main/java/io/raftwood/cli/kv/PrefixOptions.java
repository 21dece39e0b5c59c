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
import java.util.function.LongSupplier;
import picocli.CommandLine.Option;

/** The options for deleting all records with a prefix instead of a single one. */
class PrefixOptions {
  @Option(
      names = "--prefix",
      paramLabel = "P",
      description =
          "Delete all names that begin with P (see --encoding), after showing their count"
              + " and asking for confirmation.")
  Optional<String> prefix = Optional.empty();

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  boolean isGiven() {
    return prefix.isPresent();
  }

  Bytes start(DataFlags options) {
    return options.bytes("--prefix", prefix.orElse(""));
  }

  /**
   * Asks on {@code in} whether to delete what {@code counter} counts, unless there is no need.
   *
   * @throws CommandFailedException if the user declines
   */
  void confirm(KvSession session, LongSupplier counter, String what, InputStream in) {
    long count = yes ? 0 : counter.getAsLong();
    if (count == 0) {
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
