package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.kv.KvLimits;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option {@code --db} of {@code kv} and {@code tree}. */
public final class DatabaseOption {
  public static final String NAME = "--db";

  @Option(
      names = NAME,
      paramLabel = "N",
      description = "The database, 0..15 (default: that of a --user such as shop+3, or else 0).")
  private Optional<Integer> database = Optional.empty();

  /**
   * The number that was given.
   *
   * @throws CommandFailedException (usage) if there is no such database
   */
  public Optional<Integer> given() {
    return database.map(number -> checked(NAME, number));
  }

  static int checked(String option, int number) {
    if (number < 0 || number >= KvLimits.DATABASES) {
      throw CommandFailedException.usage(option + ": database " + number + " is not within 0..15");
    }
    return number;
  }
}
