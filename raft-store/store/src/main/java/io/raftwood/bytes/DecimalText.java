package io.raftwood.bytes;

import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;

/** Signed 64-bit numbers as decimal text, as hash counters and scores are shown. Pure functions. */
public final class DecimalText {
  private DecimalText() {}

  /** {@code number} without padding; a minus sign if negative. */
  public static Bytes format(long number) {
    byte[] text = new byte[length(number)];
    write(number, text, 0);
    return Bytes.wrap(text);
  }

  /** Like {@link #format}, but into {@code target} at {@code start}; returns the end offset. */
  public static int write(long number, byte[] target, int start) {
    int end = start + length(number);
    long rest = number;
    for (int at = end - 1; at >= start; at--) {
      target[at] = (byte) ('0' + Math.abs(rest % 10));
      rest /= 10;
    }
    if (number < 0) {
      target[start] = '-';
    }
    return end;
  }

  /** How many bytes {@link #format} makes. */
  public static int length(long number) {
    int length = number < 0 ? 2 : 1;
    for (long rest = number / 10; rest != 0; rest /= 10) {
      length++;
    }
    return length;
  }

  /** Parses {@code text}, which may end in one whitespace character; empty if it is no number. */
  public static OptionalLong parse(Bytes text) {
    String digits = new String(text.unsafeArray(), StandardCharsets.ISO_8859_1);
    int end = digits.length();
    if (end > 0 && isBlank(digits.charAt(end - 1))) {
      digits = digits.substring(0, end - 1);
    }
    // Long.parseLong would take a plus sign and, in other alphabets, other digits.
    if (!digits.matches("-?[0-9]{1,19}")) {
      return OptionalLong.empty();
    }
    try {
      return OptionalLong.of(Long.parseLong(digits));
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  private static boolean isBlank(char next) {
    return next == ' ' || next >= '\t' && next <= '\r';
  }
}
