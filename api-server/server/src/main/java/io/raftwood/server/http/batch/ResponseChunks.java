package io.raftwood.server.http.batch;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * A batch's responses as chunks that are never joined: the heap may have no space for one array of
 * their total size. Confined to one thread.
 */
final class ResponseChunks {
  private static final int PIECE_BYTES = 64 << 10;

  private final List<Bytes> pieces = new ArrayList<>();
  private ByteWriter open = new ByteWriter(1024);
  private int closedBytes;

  /** The writer for small fields. */
  ByteWriter writer() {
    if (open.length() > PIECE_BYTES) {
      close();
    }
    return open;
  }

  /** Appends bytes of any size; large ones are not copied. */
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

  /** All chunks, in order. */
  List<Bytes> pieces() {
    close();
    return pieces;
  }
}
