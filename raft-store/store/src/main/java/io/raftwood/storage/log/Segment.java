package io.raftwood.storage.log;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * One file of a log, and where the entries are in it that are still in the log: a range without
 * gaps. Frames are written by one thread.
 *
 * <p>The file is filled with zeros ahead of the frames: a sync then has no new size and no new
 * blocks to write, which is a second write to the disk, and another wait.
 */
final class Segment implements AutoCloseable {
  private static final int AHEAD_BYTES = 1 << 20;

  /** Zeros written at once would be one large page to the kernel, dirty as a whole ever after. */
  private static final int PAGE_BYTES = 4096;

  private final Path path;
  private final SegmentHeader header;
  private final FileChannel channel;

  /** Reads of this file cannot be interrupted; an interrupt would close a shared channel. */
  private final RandomAccessFile reading;

  private long filled;
  private int end = SegmentHeader.BYTES;
  private long first;
  private int count;
  private long lowest = Long.MAX_VALUE;
  private long highest;
  private int entriesEnd;
  private int[] offsets = new int[64];
  private int[] sizes = new int[64];
  private int[] checksums = new int[64];
  private byte[] marks = new byte[64];

  Segment(Path path, SegmentHeader header) throws IOException {
    this.path = path;
    this.header = header;
    channel = FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
    reading = new RandomAccessFile(path.toFile(), "r");
    filled = channel.size();
  }

  Path path() {
    return path;
  }

  SegmentHeader header() {
    return header;
  }

  /** Where the next frame goes. */
  int end() {
    return end;
  }

  void endAt(int position) {
    end = Frame.aligned(position);
  }

  /** Writes the header; on the disk with the next {@link #sync}. */
  void begin() throws IOException {
    fillUpTo(SegmentHeader.BYTES);
    write(header.encode(), 0);
  }

  /**
   * Writes a frame {@code gap} bytes behind the last one; on the disk with the next {@link #sync}.
   *
   * @param buffer which the frame passes through, so that a large one is never copied as a whole
   * @return where it begins
   */
  int append(int gap, int size, List<ByteBuffer> frame, ByteBuffer buffer) throws IOException {
    int start = end + gap;
    fillUpTo((long) start + size);
    long at = start;
    buffer.clear();
    for (ByteBuffer piece : frame) {
      while (piece.remaining() > buffer.remaining()) {
        int fits = buffer.remaining();
        buffer.put(piece.slice(piece.position(), fits));
        piece.position(piece.position() + fits);
        write(buffer.flip(), at);
        at += buffer.limit();
        buffer.clear();
      }
      buffer.put(piece);
    }
    write(buffer.flip(), at);
    endAt(start + size);
    return start;
  }

  /**
   * Forces what was appended to the disk. Writing past the page cache instead saves half a
   * microsecond of CPU for each put: too little for a second way to write a log.
   */
  void sync() throws IOException {
    channel.force(false);
  }

  private void fillUpTo(long position) throws IOException {
    if (filled >= position) {
      return;
    }
    ByteBuffer zeros = ByteBuffer.allocateDirect(PAGE_BYTES);
    for (long ahead = position + AHEAD_BYTES; filled < ahead; filled += PAGE_BYTES) {
      write(zeros.clear(), filled);
    }
  }

  private void write(ByteBuffer bytes, long position) throws IOException {
    long at = position;
    while (bytes.hasRemaining()) {
      at += channel.write(bytes, at);
    }
  }

  /** Whether this segment holds no entry of the log. */
  boolean isEmpty() {
    return count == 0;
  }

  boolean holds(long index) {
    return count > 0 && index >= first && index < first + count;
  }

  /** The index of the last entry here, if there is one. */
  long last() {
    return first + count - 1;
  }

  /** Takes note of an entry behind the others. */
  void add(long index, int offset, int size, int checksum, int mark) {
    if (count == 0) {
      first = index;
    }
    if (count == offsets.length) {
      offsets = Arrays.copyOf(offsets, 2 * count);
      sizes = Arrays.copyOf(sizes, 2 * count);
      checksums = Arrays.copyOf(checksums, 2 * count);
      marks = Arrays.copyOf(marks, 2 * count);
    }
    lowest = Math.min(lowest, index);
    highest = index;
    entriesEnd = offset + size;
    offsets[count] = offset;
    sizes[count] = size;
    marks[count] = (byte) mark;
    checksums[count++] = checksum;
  }

  /** What was written here, including entries that the log has given up; empty if nothing. */
  Optional<HistorySegments.Extent> extent() {
    return entriesEnd == 0
        ? Optional.empty()
        : Optional.of(new HistorySegments.Extent(path, lowest, highest, entriesEnd));
  }

  /** Forgets the entries behind {@code index}. */
  void forgetAfter(long index) {
    count = (int) Math.max(0, Math.min(count, index - first + 1));
  }

  /**
   * The content of an entry that is here.
   *
   * @throws IOException when it cannot be read, or is not what was written
   */
  byte[] read(long index) throws IOException {
    int place = (int) (index - first);
    byte[] bytes = readAt(place, sizes[place]);
    if (Frame.checksum(bytes) != checksums[place]) {
      throw new IOException(path + " is damaged at byte " + offsets[place]);
    }
    return new StoredItem(marks[place], bytes).content();
  }

  Optional<SegmentedLog.Head> head(long index, int longerThan, int bytes) throws IOException {
    int place = (int) (index - first);
    return sizes[place] > longerThan && (marks[place] & StoredItem.PACKED) == 0
        ? Optional.of(new SegmentedLog.Head(readAt(place, bytes), sizes[place]))
        : Optional.empty();
  }

  private byte[] readAt(int place, int length) throws IOException {
    byte[] bytes = new byte[length];
    synchronized (reading) {
      reading.seek(offsets[place]);
      reading.readFully(bytes);
    }
    return bytes;
  }

  @Override
  public void close() throws IOException {
    try (reading) {
      channel.close();
    }
  }
}
