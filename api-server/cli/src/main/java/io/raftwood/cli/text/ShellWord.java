package io.raftwood.cli.text;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;

/** Quotes the words of commands that messages propose. Avoids streams, as every command uses it. */
public final class ShellWord {
  /** The characters that need no quoting in a shell. */
  private static final String PLAIN =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.:/@%+=,-";

  private ShellWord() {}

  /** {@code text}, in quotes if a shell needs them. */
  public static String of(String text) {
    boolean plain = !text.isEmpty();
    for (int at = 0; at < text.length(); at++) {
      plain &= PLAIN.indexOf(text.charAt(at)) >= 0;
    }
    return plain ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  /** The bytes as an argument; if not printable, in hex after {@code --encoding hex}. */
  public static String argument(Bytes bytes) {
    String text = bytes.text().orElse("-");
    boolean shown = !text.startsWith("-");
    for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
      shown &= PrintableBytes.isPrintable(text.codePointAt(at));
    }
    return shown ? of(text) : "--encoding hex " + bytes.toHex();
  }
}
