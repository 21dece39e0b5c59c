package io.raftwood.storage.log;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The index of a log: which entries it has, and in which segment. Updated by frames as they are
 * written or replayed. Not thread-safe but for {@link #first} and {@link #last}.
 */
final class LogEntries {
  /** From the oldest to the one that is written. */
  private final Deque<Segment> segments = new ArrayDeque<>();

  private final TreeSet<Long> marked = new TreeSet<>();
  private volatile long first = 1;
  private volatile long last;

  Deque<Segment> segments() {
    return segments;
  }

  TreeSet<Long> marked() {
    return marked;
  }

  long first() {
    return first;
  }

  long last() {
    return last;
  }

  /** The segment that holds {@code index}; empty if it is not in the log. */
  Optional<Segment> holder(long index) {
    if (index < first || index > last) {
      return Optional.empty();
    }
    for (Iterator<Segment> newest = segments.descendingIterator(); newest.hasNext(); ) {
      Segment segment = newest.next();
      if (segment.holds(index)) {
        return Optional.of(segment);
      }
    }
    return Optional.empty();
  }

  /** The next entry, in the newest segment. */
  void add(int offset, int size, int checksum, int marks) {
    long index = last + 1;
    segments.getLast().add(index, offset, size, checksum, marks);
    if ((marks & StoredItem.MARKED) != 0) {
      marked.add(index);
    }
    last = index;
  }

  /** Only entries up to {@code index} stay. */
  void cutAfter(long index) {
    segments.forEach(segment -> segment.forgetAfter(index));
    marked.tailSet(index, false).clear();
    last = index;
    first = Math.min(first, index + 1);
  }

  /** Entries before {@code index}, which is in the log, are given up. */
  void cutBefore(long index) {
    marked.headSet(index).clear();
    first = index;
  }

  /** No entry stays; the next one is {@code index}. */
  void startAt(long index) {
    segments.forEach(segment -> segment.forgetAfter(0));
    marked.clear();
    first = index;
    last = index - 1;
  }
}
