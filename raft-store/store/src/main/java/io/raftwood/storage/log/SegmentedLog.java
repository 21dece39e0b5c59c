package io.raftwood.storage.log;

import io.raftwood.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * A log of numbered entries without gaps, in segments. What {@link #append} has returned from is on
 * the disk. One thread changes the log, any thread reads it.
 *
 * <p>A method that throws {@link IOException} has failed for good: what the disk holds is unknown
 * then, and every later change is refused.
 */
public final class SegmentedLog implements AutoCloseable {
  private static final int SEGMENT_BYTES = 8 << 20;
  private static final int BUFFER_BYTES = 512 << 10;

  private final SegmentFiles files;
  private final boolean sync;
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  private final LogEntries entries;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private volatile Optional<HistorySegments> history = Optional.empty();
  private boolean failed;

  private SegmentedLog(SegmentFiles files, LogEntries entries, boolean sync) {
    this.files = files;
    this.entries = entries;
    this.sync = sync;
  }

  /**
   * Opens the log in {@code directory}, or makes an empty one that begins at 1. An end that a power
   * cut tore before it was synced is cut off.
   *
   * @param sync whether changes are forced to the disk; without, a power cut may damage the log
   * @throws DamagedLogException when something that was synced cannot be read
   */
  public static SegmentedLog open(Path directory, boolean sync) throws IOException {
    Files.createDirectories(directory);
    SegmentFiles files = new SegmentFiles(directory);
    LogRecovery recovery = new LogRecovery();
    for (Path unused : recovery.read(files.list())) {
      files.release(unused);
    }
    LogEntries entries = recovery.entries();
    if (entries.segments().isEmpty()) {
      entries.segments().add(files.begin(recovery.newest() + 1, entries.last() + 1));
    }
    return new SegmentedLog(files, entries, sync);
  }

  /** From now on, segments that are given up go to {@code target}. */
  public void retainIn(HistorySegments target) {
    history = Optional.of(target);
  }

  /** The last index up to which archive and log have all entries after {@code index}. */
  public long reachAfter(long index) {
    long reach = index;
    for (HistorySegments.Extent extent : extents()) {
      if (extent.lowest() <= reach + 1) {
        reach = Math.max(reach, extent.highest());
      }
    }
    return reach;
  }

  /** Opens the segment of the archive or the log that has {@code index}, to read from there on. */
  public SegmentReader readFrom(long index) throws IOException {
    lock.readLock().lock();
    try {
      for (HistorySegments.Extent extent : extents()) {
        if (extent.lowest() <= index && index <= extent.highest()) {
          return new SegmentReader(extent, index);
        }
      }
      throw new IOException("entry " + index + " is no longer kept");
    } finally {
      lock.readLock().unlock();
    }
  }

  private List<HistorySegments.Extent> extents() {
    lock.readLock().lock();
    try {
      return history
          .orElseThrow()
          .followedBy(
              entries.segments().stream().flatMap(segment -> segment.extent().stream()).toList());
    } finally {
      lock.readLock().unlock();
    }
  }

  /** The index of the first entry, or of the one that will be it. */
  public long first() {
    return entries.first();
  }

  /** The index of the last entry; {@code first() - 1} if there is none. */
  public long last() {
    return entries.last();
  }

  /**
   * The last index of the newest segment from which on the log has more than {@code bytes}; 0 if it
   * has no more.
   */
  public long lastBeyond(long bytes) {
    lock.readLock().lock();
    try {
      long sum = 0;
      for (Segment segment : entries.segments().reversed()) {
        sum += segment.end();
        if (sum > bytes) {
          return segment.last();
        }
      }
      return 0;
    } finally {
      lock.readLock().unlock();
    }
  }

  /** The indexes of marked entries, ascending. */
  public List<Long> marked() {
    lock.readLock().lock();
    try {
      return List.copyOf(entries.marked());
    } finally {
      lock.readLock().unlock();
    }
  }

  /**
   * The entry at {@code index}; empty if it is not in the log.
   *
   * @throws StorageException when it cannot be read, or is not what was written
   */
  public Optional<byte[]> read(long index) {
    return reading(index, holder -> Optional.of(holder.read(index)));
  }

  /** The beginning of an entry, and the length of all of it. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Head(byte[] bytes, int length) {}

  /**
   * The first {@code bytes} of the entry at {@code index}, if that is longer than {@code
   * longerThan}. Its checksum is not verified.
   *
   * @throws StorageException when it cannot be read
   */
  public Optional<Head> head(long index, int longerThan, int bytes) {
    return reading(index, holder -> holder.head(index, longerThan, bytes));
  }

  private interface Read<T> {
    Optional<T> from(Segment holder) throws IOException;
  }

  private <T> Optional<T> reading(long index, Read<T> read) {
    lock.readLock().lock();
    try {
      Optional<Segment> holder = entries.holder(index);
      return holder.isPresent() ? read.from(holder.get()) : Optional.empty();
    } catch (IOException e) {
      throw new StorageException("cannot read entry " + index + " of the log", e);
    } finally {
      lock.readLock().unlock();
    }
  }

  /**
   * Appends {@code items}, all or none.
   *
   * @param index of the first of them: {@code last() + 1}
   */
  public void append(long index, List<LogItem> items) throws IOException {
    if (index != entries.last() + 1) {
      throw new IllegalArgumentException("entry " + index + " does not follow " + entries.last());
    }
    List<StoredItem> stored = new ArrayList<>(items.size());
    items.forEach(item -> stored.add(StoredItem.of(item)));
    int offset = write(Frame.Kind.ENTRIES, index, stored) + Frame.HEADER_BYTES;
    lock.writeLock().lock();
    try {
      for (StoredItem item : stored) {
        byte[] bytes = item.bytes();
        int start = offset + Frame.ITEM_BYTES;
        entries.add(start, bytes.length, Frame.checksum(bytes), item.marks());
        offset = start + bytes.length;
      }
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Removes the entries behind {@code index}, which is in the log or before it. */
  public void cutAfter(long index) throws IOException {
    if (index >= entries.last()) {
      return;
    }
    write(Frame.Kind.CUT, index, List.of());
    lock.writeLock().lock();
    try {
      entries.cutAfter(index);
    } finally {
      lock.writeLock().unlock();
    }
  }

  /**
   * Gives up the entries before {@code index}. After a crash some of them may be there again, as
   * long as there is an entry behind them.
   */
  public void cutBefore(long index) throws IOException {
    if (index > entries.last()) {
      startAt(index);
    } else if (index > entries.first()) {
      lock.writeLock().lock();
      try {
        entries.cutBefore(index);
        releaseBefore(index);
      } finally {
        lock.writeLock().unlock();
      }
    }
  }

  /** Deletes the files that are kept for reuse. */
  public void deleteFreeFiles() throws IOException {
    files.deleteFree();
  }

  /** Removes all entries; the next one is {@code index}. */
  public void startAt(long index) throws IOException {
    write(Frame.Kind.START, index, List.of());
    lock.writeLock().lock();
    try {
      entries.startAt(index);
      releaseBefore(index);
    } finally {
      lock.writeLock().unlock();
    }
  }

  private void releaseBefore(long index) throws IOException {
    Deque<Segment> segments = entries.segments();
    while (segments.size() > 1
        && (segments.getFirst().isEmpty() || segments.getFirst().last() < index)) {
      Segment unused = segments.removeFirst();
      unused.close();
      if (!history.flatMap(kept -> unused.extent().map(kept::take)).orElse(false)) {
        files.release(unused.path());
      }
    }
  }

  /** Writes a frame into the newest segment; returns where it begins. */
  private int write(Frame.Kind kind, long index, List<StoredItem> items) throws IOException {
    if (failed) {
      throw new IOException("the log failed before: what the disk holds is unknown");
    }
    failed = true;
    int size = Math.toIntExact(Frame.size(items));
    Segment segment = segmentFor(size);
    int gap = Frame.gap(segment.end(), size);
    List<ByteBuffer> frame = Frame.pieces(segment.header().salt(), kind, index, gap, items);
    int start = segment.append(gap, size, frame, buffer);
    if (sync) {
      segment.sync();
    }
    failed = false;
    return start;
  }

  /** The newest segment, or another one if {@code size} bytes would make it too large. */
  private Segment segmentFor(int size) throws IOException {
    Segment newest = entries.segments().getLast();
    if (newest.end() == SegmentHeader.BYTES || newest.end() + (long) size <= SEGMENT_BYTES) {
      return newest;
    }
    Segment next = files.begin(newest.header().sequence() + 1, entries.last() + 1);
    lock.writeLock().lock();
    try {
      entries.segments().add(next);
    } finally {
      lock.writeLock().unlock();
    }
    return next;
  }

  @Override
  public void close() throws IOException {
    lock.writeLock().lock();
    try {
      failed = true;
      for (Segment segment : entries.segments()) {
        segment.close();
      }
      entries.segments().clear();
      entries.startAt(entries.first());
    } finally {
      lock.writeLock().unlock();
    }
  }
}
