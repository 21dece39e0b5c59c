package io.raftwood.server.http.framing;

import java.nio.ByteBuffer;

/**
 * A validator that follows a chunked body to its end. Undertow's reader skips whatever exceeds a
 * chunk's declared size, and takes an unreadable size for the last chunk.
 */
final class ChunkScanner {
  /** Bytes of sizes, extensions and trailers that may come in a row; Undertow keeps trailers. */
  private static final int BESIDE_MAX = 16_384;

  private static final long SIZE_MAX = 1L << 50;

  private enum State {
    SIZE_BEGIN,
    SIZE,
    SIZE_BLANK,
    EXTENSION,
    SIZE_LF,
    DATA,
    DATA_CR,
    DATA_LF,
    TRAILER_BEGIN,
    TRAILER_NAME,
    TRAILER_VALUE,
    TRAILER_LF,
    LAST_LF,
    WHOLE,
    DAMAGED
  }

  private State state = State.SIZE_BEGIN;
  private long left;
  private int beside;

  /** Resets the scanner for the next body. */
  void begin() {
    state = State.SIZE_BEGIN;
    left = 0;
    beside = 0;
  }

  boolean isWhole() {
    return state == State.WHOLE;
  }

  boolean isDamaged() {
    return state == State.DAMAGED;
  }

  /** Continues the scan; returns the index after the last valid byte of the body. */
  int scan(ByteBuffer bytes, int from, int to) {
    int at = from;
    while (at < to && state != State.WHOLE) {
      if (state == State.DATA) {
        int taken = (int) Math.min(left, to - at);
        at += taken;
        left -= taken;
        state = left == 0 ? State.DATA_CR : State.DATA;
        beside = 0;
        continue;
      }
      beside++;
      state = beside > BESIDE_MAX ? State.DAMAGED : after(bytes.get(at));
      if (state == State.DAMAGED) {
        return at;
      }
      at++;
    }
    return at;
  }

  private State after(byte next) {
    switch (state) {
      case SIZE_BEGIN:
        left = 0;
        return Character.digit(next, 16) >= 0 ? size(next) : State.DAMAGED;
      case SIZE:
      case SIZE_BLANK:
      case EXTENSION:
        return besideSize(next);
      case TRAILER_BEGIN:
      case TRAILER_NAME:
      case TRAILER_VALUE:
        return inTrailer(next);
      default:
        return atLineEnd(next);
    }
  }

  private State atLineEnd(byte next) {
    switch (state) {
      case SIZE_LF:
        return onLineFeed(next, left == 0 ? State.TRAILER_BEGIN : State.DATA);
      case DATA_CR:
        return next == '\r' ? State.DATA_LF : State.DAMAGED;
      case DATA_LF:
        return onLineFeed(next, State.SIZE_BEGIN);
      case TRAILER_LF:
        return onLineFeed(next, State.TRAILER_BEGIN);
      default:
        return onLineFeed(next, State.WHOLE);
    }
  }

  private static State onLineFeed(byte next, State then) {
    return next == '\n' ? then : State.DAMAGED;
  }

  private State size(byte digit) {
    left = left << 4 | Character.digit(digit, 16);
    return left > SIZE_MAX ? State.DAMAGED : State.SIZE;
  }

  private State besideSize(byte next) {
    if (state == State.SIZE && Character.digit(next, 16) >= 0) {
      return size(next);
    }
    if (next == '\r') {
      return State.SIZE_LF;
    }
    if (state == State.EXTENSION || next == ';') {
      return Characters.isText(next) ? State.EXTENSION : State.DAMAGED;
    }
    return next == ' ' || next == '\t' ? State.SIZE_BLANK : State.DAMAGED;
  }

  private State inTrailer(byte next) {
    if (state == State.TRAILER_VALUE) {
      State value = Characters.isText(next) ? State.TRAILER_VALUE : State.DAMAGED;
      return next == '\r' ? State.TRAILER_LF : value;
    }
    if (state == State.TRAILER_BEGIN && next == '\r') {
      return State.LAST_LF;
    }
    if (state == State.TRAILER_NAME && next == ':') {
      return State.TRAILER_VALUE;
    }
    return Characters.isOfToken(next) ? State.TRAILER_NAME : State.DAMAGED;
  }
}
