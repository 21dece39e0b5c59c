package io.raftwood.server.http.framing;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The character classes of HTTP. */
final class Characters {
  private static final String TOKEN_MARKS = "!#$%&'*+-.^_`|~";
  private static final boolean[] OF_TOKEN = new boolean[256];

  static {
    for (char next = 0; next < 0x80; next++) {
      OF_TOKEN[next] = Character.isLetterOrDigit(next) || TOKEN_MARKS.indexOf(next) >= 0;
    }
  }

  private Characters() {}

  /** Whether {@code next} may occur in a method or a header name. */
  static boolean isOfToken(byte next) {
    return OF_TOKEN[next & 0xff];
  }

  /** Allows all visible ASCII, and the high bytes that browsers and scripts send unescaped. */
  static boolean isOfTarget(byte next) {
    return next < 0 || next > ' ' && next != 0x7f;
  }

  /** Whether {@code next} may occur in a header value. */
  static boolean isText(byte next) {
    return isOfTarget(next) || next == ' ' || next == '\t';
  }

  /** The bytes from {@code from} to {@code to}, one character for each. */
  static String text(ByteBuffer bytes, int from, int to) {
    byte[] copy = new byte[to - from];
    bytes.get(from, copy);
    return new String(copy, StandardCharsets.ISO_8859_1);
  }
}
