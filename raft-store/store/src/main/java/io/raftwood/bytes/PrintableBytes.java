package io.raftwood.bytes;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/**
 * Escapes bytes for messages, logs and headers. Every command needs it, so this class avoids
 * streams and regular expressions, whose first use costs much CPU.
 */
public final class PrintableBytes {
  private PrintableBytes() {}

  /** Like {@link #escaped(Bytes)}, for the UTF-8 bytes of {@code text}. */
  public static String escaped(String text) {
    return escaped(Bytes.utf8(text));
  }

  /**
   * For people: printable characters as they are, a backslash as two, {@code \n \r \t}, and every
   * byte of anything else as {@code \xNN}. So nothing that was stored can command the terminal.
   */
  public static String escaped(Bytes bytes) {
    return escaped(bytes, Character.MAX_CODE_POINT);
  }

  /** Like {@link #escaped(String)}, but also escapes what is not ASCII. */
  public static String ascii(String text) {
    return escaped(Bytes.utf8(text), '~');
  }

  private static String escaped(Bytes bytes, int highest) {
    StringBuilder text = new StringBuilder();
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes.unsafeArray());
    CharBuffer out = CharBuffer.allocate(in.remaining() + 1);
    while (in.hasRemaining()) {
      var result = decoder.decode(in, out, true);
      String plain = out.flip().toString();
      for (int at = 0; at < plain.length(); at = plain.offsetByCodePoints(at, 1)) {
        append(text, plain.codePointAt(at), highest);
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

  private static void append(StringBuilder text, int point, int highest) {
    switch (point) {
      case '\\' -> text.append("\\\\");
      case '\n' -> text.append("\\n");
      case '\r' -> text.append("\\r");
      case '\t' -> text.append("\\t");
      default -> {
        if (point <= highest && isPrintable(point)) {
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
  public static boolean isPrintable(int point) {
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
}
