package io.raftwood.server.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.xnio.conduits.AbstractStreamSinkConduit;
import org.xnio.conduits.StreamSinkConduit;

/**
 * Writes the head of a response and a small body as one piece: the JDK needs more time for a list
 * of two buffers than for a copy. Confined to the connection's I/O thread.
 */
final class JoinedWriteConduit extends AbstractStreamSinkConduit<StreamSinkConduit> {
  /** The largest body that is copied. */
  static final int BODY_BYTES_MAX = 4096;

  JoinedWriteConduit(StreamSinkConduit next) {
    super(next);
  }

  @Override
  public long write(ByteBuffer[] buffers, int offset, int length) throws IOException {
    return length == 2 && mayJoin(buffers[offset], buffers[offset + 1])
        ? join(buffers[offset], buffers[offset + 1])
        : next.write(buffers, offset, length);
  }

  /** Undertow's own buffers are direct, and unused beyond their limit. */
  private static boolean mayJoin(ByteBuffer head, ByteBuffer body) {
    int bytes = body.remaining();
    return head.isDirect()
        && head.hasRemaining()
        && bytes <= BODY_BYTES_MAX
        && bytes <= head.capacity() - head.limit();
  }

  private long join(ByteBuffer head, ByteBuffer body) throws IOException {
    int headEnd = head.limit();
    int bytes = body.remaining();
    head.limit(headEnd + bytes);
    head.put(headEnd, body, body.position(), bytes);
    try {
      return next.write(head);
    } finally {
      int ofBody = Math.max(0, head.position() - headEnd);
      head.position(head.position() - ofBody).limit(headEnd);
      body.position(body.position() + ofBody);
    }
  }
}
