package io.raftwood.storage.log;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads one segment, archived or live, apart from its log. It has the last version of each index
 * whatever was truncated since, so only committed indexes may be read. Not thread-safe.
 */
public final class SegmentReader implements AutoCloseable {
  private final HistorySegments.Extent extent;
  private final RandomAccessFile file;

  private final long first;

  /** Four numbers for each entry from the first on: offset, size, checksum and marks. */
  private int[] places = new int[256];

  private int count;
  private long next;

  SegmentReader(HistorySegments.Extent extent, long first) throws IOException {
    this.extent = extent;
    this.first = first;

    file = new RandomAccessFile(extent.file().toFile(), "r");
  }

  /** The memory that {@link #scan} needs while it runs. */
  public int fileBytes() {
    return extent.bytes();
  }

  /** Finds the entries, and returns the last index that can be read. */
  public long scan() throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(readAt(0, extent.bytes()));
    long salt = SegmentHeader.decode(bytes).orElseThrow(this::damaged).salt();
    int position = SegmentHeader.BYTES;
    Optional<Frame> frame = Frame.following(bytes, salt, position);
    while (frame.isPresent()) {
      next = frame.get().index();
      frame.get().entries(bytes, this::found);
      position = Frame.aligned(frame.get().end());
      frame = Frame.following(bytes, salt, position);
    }
    // Frames after a damaged one may have replaced entries before it.
    if (count == 0 || position < extent.bytes()) {
      throw damaged();
    }
    return Math.min(extent.highest(), first + count - 1);
  }

  private void found(int offset, int size, int checksum, int marks) {
    long place = next++ - first;
    if (place < 0) {
      count = 0;
    } else if (place <= count) {
      int at = 4 * (int) place;
      if (at == places.length) {
        places = Arrays.copyOf(places, 2 * at);
      }
      System.arraycopy(new int[] {offset, size, checksum, marks}, 0, places, at, 4);
      count = (int) place + 1;
    }
  }

  /** The stored size of an entry. Only small ones are compressed. */
  public int size(long index) {
    return places[4 * (int) (index - first) + 1];
  }

  /** The content of an entry that {@link #scan} has found. */
  public byte[] read(long index) throws IOException {
    int at = 4 * (int) (index - first);
    byte[] bytes = readAt(places[at], places[at + 1]);
    if (Frame.checksum(bytes) != places[at + 2]) {
      throw damaged();
    }
    return new StoredItem(places[at + 3], bytes).content();
  }

  private byte[] readAt(int offset, int length) throws IOException {
    byte[] bytes = new byte[length];
    file.seek(offset);
    file.readFully(bytes);
    return bytes;
  }

  private IOException damaged() {
    return new IOException(extent.file() + " is damaged");
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
