package io.raftwood.bench.wire;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The replies to {@link GrpcRequests}. A call that fails has no message in its reply, so the
 * headers, which are compressed, need not be read.
 */
final class GrpcResponses implements ResponseFramer {
  /** How much more the server may send, each time that it has sent so much. */
  static final int WINDOW_STEP = 1 << 30;

  private static final int FRAME_HEAD = 9;
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RESET_STREAM = 3;
  private static final int SETTINGS = 4;
  private static final int PING = 6;
  private static final int GO_AWAY = 7;
  private static final int WINDOW_UPDATE = 8;
  private static final int ACKNOWLEDGED = 1;
  private static final int END_STREAM = 1;

  private boolean message;
  private boolean ends;
  private int status;
  private int bodyLeft;
  private long received;

  @Override
  public void reset() {
    message = false;
    ends = false;
    bodyLeft = 0;
    received = 0;
  }

  @Override
  public int status() {
    return status;
  }

  @Override
  public boolean scan(ByteBuffer input, ByteBuffer replies) throws IOException {
    while (true) {
      if (bodyLeft == 0 && !head(input, replies)) {
        return false;
      }
      int part = Math.min(bodyLeft, input.remaining());
      input.position(input.position() + part);
      bodyLeft -= part;
      if (bodyLeft > 0) {
        return false;
      }
      if (ends) {
        status = message ? OK : FAILED;
        message = false;
        ends = false;
        return true;
      }
    }
  }

  /** Reads what stands before a body, and what belongs to the connection; whether it is there. */
  private boolean head(ByteBuffer input, ByteBuffer replies) throws IOException {
    if (input.remaining() < FRAME_HEAD) {
      return false;
    }
    int start = input.position();
    int length = input.getInt(start) >>> Byte.SIZE;
    int type = input.get(start + 3);
    int flags = input.get(start + 4);
    if (type == PING && input.remaining() < FRAME_HEAD + length) {
      return false;
    }
    input.position(start + FRAME_HEAD);
    bodyLeft = length;
    switch (type) {
      case DATA:
        message |= length > 0;
        ends = (flags & END_STREAM) != 0;
        refill(length, replies);
        break;
      case HEADERS:
        ends = (flags & END_STREAM) != 0;
        break;
      case SETTINGS:
        if ((flags & ACKNOWLEDGED) == 0) {
          GrpcRequests.frame(replies, 0, SETTINGS, ACKNOWLEDGED, 0);
        }
        break;
      case PING:
        if ((flags & ACKNOWLEDGED) == 0) {
          GrpcRequests.frame(replies, length, PING, ACKNOWLEDGED, 0);
          replies.putLong(input.getLong(input.position()));
        }
        break;
      case RESET_STREAM, GO_AWAY:
        throw new IOException("etcd ended an HTTP/2 stream or connection");
      default:
        break;
    }
    return true;
  }

  private void refill(int length, ByteBuffer replies) {
    received += length;
    if (received >= WINDOW_STEP / 2) {
      GrpcRequests.frame(replies, Integer.BYTES, WINDOW_UPDATE, 0, 0);
      replies.putInt((int) received);
      received = 0;
    }
  }
}
