package io.raftwood.cli.text;

import io.raftwood.bytes.Bytes;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Printable forms of bytes. Every command needs them for messages, so this class avoids streams and
 * regular expressions, whose first use costs much CPU.
 */
public final class PrintableBytes {
  /** The characters that need no quoting in a shell. */
  private static final String PLAIN =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.:/@%+=,-";

  private PrintableBytes() {}

  /** {@code bytes} as text, if they are UTF-8. */
  public static Optional<String> utf8(Bytes bytes) {
    try {
      ByteBuffer buffer = ByteBuffer.wrap(bytes.unsafeArray());
      return Optional.of(StandardCharsets.UTF_8.newDecoder().decode(buffer).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }

  /** Like {@link #escaped(Bytes)}, for the UTF-8 bytes of {@code text}. */
  public static String escaped(String text) {
    return escaped(Bytes.utf8(text));
  }

  /**
   * For people: printable characters as they are, a backslash as two, {@code \n \r \t}, and every
   * byte of anything else as {@code \xNN}. So nothing that was stored can command the terminal.
   */
  public static String escaped(Bytes bytes) {
    StringBuilder text = new StringBuilder();
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes.unsafeArray());
    CharBuffer out = CharBuffer.allocate(in.remaining() + 1);
    while (in.hasRemaining()) {
      var result = decoder.decode(in, out, true);
      String plain = out.flip().toString();
      for (int at = 0; at < plain.length(); at = plain.offsetByCodePoints(at, 1)) {
        append(text, plain.codePointAt(at));
      }
      out.clear();
      if (result.isError()) {
        for (int i = 0; i < result.length(); i++) {
          hex(text, in.get());
        }
      }
      decoder.reset();
    }
    return text.toString();
  }

  private static void append(StringBuilder text, int point) {
    switch (point) {
      case '\\' -> text.append("\\\\");
      case '\n' -> text.append("\\n");
      case '\r' -> text.append("\\r");
      case '\t' -> text.append("\\t");
      default -> {
        if (printable(point)) {
          text.appendCodePoint(point);
        } else {
          for (byte unit : Character.toString(point).getBytes(StandardCharsets.UTF_8)) {
            hex(text, unit);
          }
        }
      }
    }
  }

  /** False for control, format (such as bidi), separator, private and unassigned characters. */
  private static boolean printable(int point) {
    return switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.PRIVATE_USE,
          Character.UNASSIGNED ->
          false;
      default -> true;
    };
  }

  private static void hex(StringBuilder text, byte unit) {
    text.append(String.format("\\x%02x", unit & 0xff));
  }

  /** The bytes as a shell argument; if not printable, in hex after {@code --encoding hex}. */
  public static String argument(Bytes bytes) {
    String text = utf8(bytes).orElse("-");
    boolean shown = !text.startsWith("-");
    boolean plain = !text.isEmpty();
    for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
      shown &= printable(text.codePointAt(at));
      plain &= PLAIN.indexOf(text.codePointAt(at)) >= 0;
    }
    if (!shown) {
      return "--encoding hex " + bytes.toHex();
    }
    return plain ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
