package io.raftwood.cli.kv;

import io.raftwood.cli.command.CommandFailedException;

/** The validation of table names. */
final class TableName {
  private TableName() {}

  /**
   * Returns {@code name} if it is valid.
   *
   * @throws CommandFailedException (usage) otherwise
   */
  static String checked(String name) {
    if (!name.matches("[A-Za-z0-9_:.{}]{1,64}")) {
      throw CommandFailedException.usage(
          "TABLE: '" + name + "' is not made of 1 to 64 letters, digits and _:.{}");
    }
    return name;
  }
}
