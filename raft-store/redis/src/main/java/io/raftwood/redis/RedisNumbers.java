package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import java.util.OptionalLong;

/** Integers as Redis reads them: no blanks, no plus sign, no leading zeros. Pure functions. */
public final class RedisNumbers {
  private static final int DIGITS_MAX = 19;

  private RedisNumbers() {}

  /** Parses a signed 64-bit integer; empty if {@code text} is not one. */
  public static OptionalLong whole(Bytes text) {
    int length = text.length();
    boolean negative = length > 0 && text.at(0) == '-';
    int first = negative ? 1 : 0;
    boolean padded = length > 1 && text.at(first) == '0';
    if (padded || length == first || length - first > DIGITS_MAX) {
      return OptionalLong.empty();
    }
    OptionalLong below = belowZero(text, first);
    if (negative || below.isEmpty()) {
      return below;
    }
    return below.getAsLong() == Long.MIN_VALUE
        ? OptionalLong.empty()
        : OptionalLong.of(-below.getAsLong());
  }

  /** The negated value of the digits, since {@code Long.MIN_VALUE} has no positive counterpart. */
  private static OptionalLong belowZero(Bytes text, int first) {
    long number = 0;
    for (int at = first; at < text.length(); at++) {
      int digit = text.at(at) - '0';
      if (digit < 0 || digit > 9 || number < (Long.MIN_VALUE + digit) / 10) {
        return OptionalLong.empty();
      }
      number = number * 10 - digit;
    }
    return OptionalLong.of(number);
  }
}
