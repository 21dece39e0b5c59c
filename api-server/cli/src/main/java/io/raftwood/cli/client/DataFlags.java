package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/** Options of every command that works in one database. */
public class DataFlags extends RequestFlags {
  @Mixin private DatabaseOption option = new DatabaseOption();

  /**
   * The database that {@code --db} or the login names.
   *
   * @throws CommandFailedException (usage) if they differ
   */
  public Optional<Integer> namedDatabase() {
    Optional<Integer> given = option.given();
    Optional<Integer> login = databaseOfLogin();
    if (given.isPresent() && login.isPresent() && !given.equals(login)) {
      throw CommandFailedException.usage("--db and --user name different databases");
    }
    return given.or(() -> login);
  }

  @Override
  public int database() {
    return namedDatabase().orElse(0);
  }
}
