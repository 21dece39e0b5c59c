package io.raftwood.storage;

import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Disjoint key ranges in a bounded amount of memory: when that is spent, the lightest are dropped.
 * Not thread-safe.
 */
final class RangeSet {
  /** The weight of a range that is dropped instead of split: each piece would cost a seek. */
  static final long FRAGILE = -1;

  private static final int BYTES_MAX = 128 << 10;
  private static final int RANGE_OVERHEAD = 160;

  private final NavigableMap<Bytes, Range> byStart = new TreeMap<>();
  private long bytes;

  /**
   * The keys from {@code from} to before {@code to}.
   *
   * @param since the count of writes or finds from which on it holds
   * @param weight what it would cost to forget it
   */
  record Range(Bytes from, Bytes to, long since, long weight) {
    private long bytes() {
      return (long) RANGE_OVERHEAD + from.length() + to.length();
    }
  }

  boolean isEmpty() {
    return byStart.isEmpty();
  }

  /** Adds {@code range}, and merges it with those that it touches. */
  void add(Range range) {
    Range merged = range;
    for (Range old : touching(range.from(), range.to())) {
      drop(old);
      merged =
          new Range(
              min(merged.from(), old.from()),
              max(merged.to(), old.to()),
              Math.max(merged.since(), old.since()),
              Math.max(merged.weight(), old.weight()));
    }
    put(merged);
    trim();
  }

  /** Removes and returns the ranges that touch {@code from} to {@code to}. */
  List<Range> removeTouching(Bytes from, Bytes to) {
    List<Range> removed = touching(from, to);
    removed.forEach(this::drop);
    return removed;
  }

  /** Takes {@code key} out of the range that has it. */
  void exclude(Bytes key) {
    Map.Entry<Bytes, Range> floor = byStart.floorEntry(key);
    if (floor != null && key.compareTo(floor.getValue().to()) < 0) {
      Range old = floor.getValue();
      drop(old);
      if (old.weight() == FRAGILE) {
        return;
      }
      put(new Range(old.from(), Gaps.atOrBefore(key), old.since(), old.weight() / 2));
      put(
          new Range(
              Gaps.atOrBehind(key.concat(Bytes.of(0))), old.to(), old.since(), old.weight() / 2));
      trim();
    }
  }

  /** The first range that a scan of {@code within} meets, of those that hold at {@code count}. */
  Optional<KeyRange> first(KeyRange within, boolean backward, long count) {
    Bytes floor = byStart.floorKey(within.from());
    NavigableMap<Bytes, Range> met = floor == null ? byStart : byStart.tailMap(floor, true);
    if (within.to().isPresent()) {
      met = met.headMap(within.to().get(), false);
    }
    for (Range range : (backward ? met.descendingMap() : met).values()) {
      if (range.since() <= count && range.to().compareTo(within.from()) > 0) {
        return Optional.of(KeyRange.of(range.from(), range.to()));
      }
    }
    return Optional.empty();
  }

  private List<Range> touching(Bytes from, Bytes to) {
    Bytes floor = byStart.floorKey(from);
    List<Range> found = new ArrayList<>();
    for (Range range : byStart.subMap(floor == null ? from : floor, true, to, true).values()) {
      if (range.to().compareTo(from) >= 0) {
        found.add(range);
      }
    }
    return found;
  }

  private void put(Range range) {
    if (range.from().compareTo(range.to()) < 0) {
      byStart.put(range.from(), range);
      bytes += range.bytes();
    }
  }

  private void drop(Range range) {
    byStart.remove(range.from());
    bytes -= range.bytes();
  }

  /** Shrinks to half the bound, so that heavy ranges no longer scanned leave space for new ones. */
  private void trim() {
    if (bytes > BYTES_MAX) {
      byStart.values().stream()
          .sorted(Comparator.comparingLong(Range::weight))
          .toList()
          .forEach(lightest -> {
            if (bytes > BYTES_MAX / 2) {
              drop(lightest);
            }
          });
    }
  }

  static Bytes min(Bytes one, Bytes other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  static Bytes max(Bytes one, Bytes other) {
    return one.compareTo(other) >= 0 ? one : other;
  }
}
