package io.raftwood.server.redis.resp;

import java.nio.ByteBuffer;

/** The parser of an integer and its line end, fed byte by byte. For one thread. */
final class NumberLine {
  private static final int DIGITS_MAX = 10;

  private final String what;
  private long number;
  private int digits;
  private boolean negative;
  private boolean ending;

  /** The number called {@code what} in messages. */
  NumberLine(String what) {
    this.what = what;
  }

  void clear() {
    number = 0;
    digits = 0;
    negative = false;
    ending = false;
  }

  /** Takes bytes up to the end of the line; false if {@code in} is used up before. */
  boolean take(ByteBuffer in) throws ProtocolException {
    while (in.hasRemaining()) {
      if (take(in.get())) {
        return true;
      }
    }
    return false;
  }

  private boolean take(byte next) throws ProtocolException {
    if (ending) {
      require(next == '\n');
      return true;
    }
    if (next == '\r') {
      require(digits > 0);
      ending = true;
    } else if (next == '-') {
      require(digits == 0 && !negative);
      negative = true;
    } else {
      boolean padded = digits > 0 && number == 0;
      require(next >= '0' && next <= '9' && digits < DIGITS_MAX && !padded);
      number = number * 10 + next - '0';
      digits++;
    }
    return false;
  }

  long number() {
    return negative ? -number : number;
  }

  private void require(boolean right) throws ProtocolException {
    if (!right) {
      throw new ProtocolException("invalid " + what);
    }
  }
}
