package io.raftwood.bench.wire;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The answers to {@link RedisRequests}: {@code +OK} for each {@code SET}, then the number of
 * replicas if it was waited for them; a string for each {@code GET}.
 */
final class RedisResponses implements ResponseFramer {
  private static final int LINE_END = 2;

  private final int calls;
  private final boolean waits;
  private int repliesLeft;
  private int status;
  private long bodyLeft;

  RedisResponses(int calls, boolean waits) {
    this.calls = calls;
    this.waits = waits;
  }

  @Override
  public void reset() {
    repliesLeft = 0;
    bodyLeft = 0;
  }

  @Override
  public int status() {
    return status;
  }

  @Override
  public boolean scan(ByteBuffer input, ByteBuffer replies) throws IOException {
    do {
      if (bodyLeft == 0 && !line(input)) {
        return false;
      }
      int part = (int) Math.min(bodyLeft, input.remaining());
      input.position(input.position() + part);
      bodyLeft -= part;
      if (bodyLeft > 0) {
        return false;
      }
      repliesLeft--;
    } while (repliesLeft > 0);
    return true;
  }

  /** Takes the first line of a reply, if all of it is there. */
  private boolean line(ByteBuffer input) throws IOException {
    int end = Ascii.lineEnd(input);
    if (end < 0) {
      return false;
    }
    int start = input.position();
    input.position(end + 1);
    byte type = input.get(start);
    if (repliesLeft == 0) {
      repliesLeft = waits && type == '+' ? calls + 1 : calls;
      status = OK;
    }
    boolean done =
        switch (type) {
          case '+' -> true;
          case ':' -> Ascii.number(input, start + 1, end) > 0;
          case '$' -> input.get(start + 1) != '-';
          default -> throw new IOException("Redis: " + Ascii.text(input, start, end));
        };
    if (!done) {
      status = FAILED;
    } else if (type == '$') {
      bodyLeft = Ascii.number(input, start + 1, end) + LINE_END;
    }
    return true;
  }
}
