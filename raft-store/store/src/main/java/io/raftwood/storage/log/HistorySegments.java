package io.raftwood.storage.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The segments that a log has given up, kept unchanged as {@code LOWEST-HIGHEST-BYTES.seg}. They
 * may hold entries that a later leader replaced. The last version of an index is in the newest
 * segment that begins at or before it. Thread-safe.
 */
public final class HistorySegments {
  private static final Pattern NAME =
      Pattern.compile("([0-9]{1,18})-([0-9]{1,18})-([0-9]{1,9})\\.seg");

  private final Path directory;
  private final NavigableMap<Long, Extent> byLowest = new ConcurrentSkipListMap<>();
  private volatile boolean suspended;

  /** A segment's file, the range of indexes ever written to it, and where its last entry ends. */
  record Extent(Path file, long lowest, long highest, int bytes) {}

  /** Opens or creates the archive in {@code directory}, on the log's file system. */
  public HistorySegments(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        if (name.matches()) {
          long lowest = Long.parseLong(name.group(1));
          byLowest.put(
              lowest,
              new Extent(
                  file, lowest, Long.parseLong(name.group(2)), Integer.parseInt(name.group(3))));
        }
      }
    }
  }

  /** While suspended, the log reuses or deletes its files as if there were no archive. */
  public void setSuspended(boolean suspended) {
    this.suspended = suspended;
  }

  public boolean isSuspended() {
    return suspended;
  }

  /**
   * Moves a segment here. False leaves a gap: the log must not fail for the sake of its archive.
   */
  boolean take(Extent segment) {
    if (suspended) {
      return false;
    }
    Path file =
        directory.resolve(
            segment.lowest + "-" + segment.highest + "-" + segment.bytes + SegmentFiles.SUFFIX);
    try {
      delete(byLowest.tailMap(segment.lowest).values());
      Files.move(segment.file, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      return false;
    }
    byLowest.put(segment.lowest, new Extent(file, segment.lowest, segment.highest, segment.bytes));
    return true;
  }

  /** Deletes the segments that have no entry after {@code index}. */
  public void deleteThrough(long index) throws IOException {
    delete(byLowest.values().stream().takeWhile(segment -> segment.highest <= index).toList());
  }

  private void delete(Collection<Extent> segments) throws IOException {
    for (Extent segment : segments) {
      Files.deleteIfExists(segment.file);
      byLowest.remove(segment.lowest, segment);
    }
  }

  /** The archived segments and then the {@code live} ones, each cut where a later one begins. */
  List<Extent> followedBy(List<Extent> live) {
    List<Extent> all = new ArrayList<>(byLowest.values());
    all.addAll(live);
    Deque<Extent> valid = new ArrayDeque<>();
    long end = Long.MAX_VALUE;
    for (int i = all.size() - 1; i >= 0; i--) {
      Extent segment = all.get(i);
      if (segment.lowest < end) {
        valid.addFirst(
            new Extent(
                segment.file, segment.lowest, Math.min(segment.highest, end - 1), segment.bytes));
        end = segment.lowest;
      }
    }
    return List.copyOf(valid);
  }
}
