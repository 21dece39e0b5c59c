package io.raftwood.bench.wire;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The replies to {@link ZooKeeperRequests}: frames with their length before them. */
final class ZooKeeperResponses implements ResponseFramer {
  private static final int HEADER_BYTES = Integer.BYTES + Long.BYTES + Integer.BYTES;
  private static final int NODE_EXISTS = -110;

  private boolean greeted;
  private boolean ends;
  private int status;
  private int bodyLeft;

  @Override
  public void reset() {
    greeted = false;
    ends = false;
    bodyLeft = 0;
  }

  @Override
  public int status() {
    return status;
  }

  @Override
  public boolean scan(ByteBuffer input, ByteBuffer replies) throws IOException {
    while (true) {
      if (bodyLeft == 0 && !head(input)) {
        return false;
      }
      int part = Math.min(bodyLeft, input.remaining());
      input.position(input.position() + part);
      bodyLeft -= part;
      if (bodyLeft > 0) {
        return false;
      }
      if (ends) {
        return true;
      }
    }
  }

  /** Reads what stands before a body; whether all of it is there. */
  private boolean head(ByteBuffer input) throws IOException {
    if (input.remaining() < Integer.BYTES + HEADER_BYTES) {
      return false;
    }
    int length = input.getInt();
    if (length < HEADER_BYTES) {
      throw new IOException("a frame of " + length + " bytes from ZooKeeper");
    }
    int number = input.getInt();
    input.getLong();
    int error = input.getInt();
    bodyLeft = length - HEADER_BYTES;
    // The first frame is the new session, which has no such header.
    ends = greeted && number != ZooKeeperRequests.SYNC;
    greeted = true;
    // The znode was made by an earlier load.
    status = error == 0 || error == NODE_EXISTS ? OK : FAILED;
    return true;
  }
}
