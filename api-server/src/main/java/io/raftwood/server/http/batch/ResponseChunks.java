package io.raftwood.server.http.batch;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * The answers of a batch in pieces, which are never joined: a heap may have no room for one array
 * of their length. Confined to one thread.
 */
final class ResponseChunks {
  private static final int PIECE_BYTES = 64 << 10;

  private final List<Bytes> pieces = new ArrayList<>();
  private ByteWriter open = new ByteWriter(1024);
  private int closedBytes;

  /** Takes what is short. */
  ByteWriter writer() {
    if (open.length() > PIECE_BYTES) {
      close();
    }
    return open;
  }

  /** Takes bytes of any length; long ones are not copied. */
  void add(Bytes bytes) {
    if (bytes.length() < PIECE_BYTES) {
      writer().raw(bytes);
    } else {
      close();
      pieces.add(bytes);
      closedBytes += bytes.length();
    }
  }

  private void close() {
    pieces.add(open.toBytes());
    closedBytes += open.length();
    open = new ByteWriter();
  }

  int length() {
    return closedBytes + open.length();
  }

  /** All of them, in order. */
  List<Bytes> pieces() {
    close();
    return pieces;
  }
}
