package io.raftwood.cli.client;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.text.ShellWord;

/**
 * The subject of a request, for messages.
 *
 * @param text {@code key 'a'}
 * @param reading the command that shows it
 * @param listing the command that shows what else there is
 * @param database the one that these name
 */
public record Target(String text, String reading, String listing, int database) {
  /** The cluster as a whole. */
  public static final Target CLUSTER =
      new Target("the cluster", "raftwood admin status", "raftwood admin status");

  /** The length at which messages truncate names. */
  private static final int NAME_MAX = 200;

  /** A subject in database 0. */
  public Target(String text, String reading, String listing) {
    this(text, reading, listing, 0);
  }

  /** The subject of this name in database {@code number}. */
  public Target in(int number) {
    if (number == database) {
      return this;
    }
    String place = "database " + number;
    return new Target(
        text.equals(CLUSTER.text) ? place : text + " in " + place,
        command(reading, number),
        command(listing, number),
        number);
  }

  /** Another command that a message proposes, for the same database. */
  public String command(String line) {
    return command(line, database);
  }

  /** {@code line}, which ends a command of {@code kv} or {@code tree}, for {@code database}. */
  public static String command(String line, int database) {
    return database == 0 ? line : line + " " + DatabaseOption.NAME + " " + database;
  }

  /** A name as people read it, in quotes. */
  public static String quoted(Bytes name) {
    return "'" + shortened(PrintableBytes.escaped(name)) + "'";
  }

  /** A name as an argument in a command that a message proposes. */
  public static String argument(Bytes name) {
    return shortened(ShellWord.argument(name));
  }

  private static String shortened(String text) {
    return text.length() <= NAME_MAX ? text : text.substring(0, NAME_MAX) + "...";
  }
}
