package io.raftwood.bench.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The replies to {@link RedisRequests}: {@code +OK} for each {@code SET}, then the number of
 * replicas if it was waited for them; a string for each {@code GET}. Those to a {@link RedisLoad}
 * may be numbers and arrays, too. A nil counts as a failure.
 */
final class RedisResponses implements ResponseFramer {
  private static final int LINE_END = 2;

  private final int calls;
  private final Optional<RedisLoad> load;
  private final boolean waits;
  private int repliesLeft;
  private int status;
  private boolean endsWithWait;
  private long bodyLeft;

  RedisResponses(RequestShape shape, boolean waits) {
    this.calls = shape.calls();
    this.load = shape.redisLoad();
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
      begin(type);
    }
    boolean done =
        switch (type) {
          case '+' -> true;
          case ':' -> !endsWithWait || repliesLeft > 1 || Ascii.number(input, start + 1, end) > 0;
          case '$', '*' -> input.get(start + 1) != '-';
          default -> throw new IOException("Redis: " + Ascii.text(input, start, end));
        };
    if (!done) {
      status = FAILED;
    } else if (type == '$') {
      bodyLeft = Ascii.number(input, start + 1, end) + LINE_END;
    } else if (type == '*') {
      repliesLeft += (int) Ascii.number(input, start + 1, end);
    }
    return true;
  }

  /** Begins the replies to one request; the first is of {@code type}. */
  private void begin(byte type) {
    endsWithWait = waits && (load.isPresent() ? load.get().writes() : type == '+');
    repliesLeft =
        (load.isPresent() ? load.get().commands().size() : calls) + (endsWithWait ? 1 : 0);
    status = OK;
  }
}
