package io.raftwood.bench.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Helpers for ASCII protocol text in buffers. */
final class Ascii {
  private Ascii() {}

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** Where the next line feed is; -1 = not there yet. */
  static int lineEnd(ByteBuffer input) {
    for (int i = input.position(); i < input.limit(); i++) {
      if (input.get(i) == '\n') {
        return i;
      }
    }
    return -1;
  }

  /** The digits between two places as a number; everything else there is skipped. */
  static long number(ByteBuffer input, int start, int end) {
    long number = 0;
    for (int i = start; i < end; i++) {
      int digit = input.get(i) - '0';
      if (digit >= 0 && digit <= 9) {
        number = number * 10 + digit;
      }
    }
    return number;
  }

  /** What stands between two places. */
  static String text(ByteBuffer input, int start, int end) {
    byte[] bytes = new byte[end - start];
    input.get(start, bytes);
    return new String(bytes, StandardCharsets.ISO_8859_1).strip();
  }
}
