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
 */
public record Target(String text, String reading, String listing) {
  /** The cluster as a whole. */
  public static final Target CLUSTER =
      new Target("the cluster", "raftwood admin status", "raftwood admin status");

  /** The length at which messages truncate names. */
  private static final int NAME_MAX = 200;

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
