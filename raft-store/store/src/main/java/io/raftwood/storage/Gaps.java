package io.raftwood.storage;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.RangeSet.Range;
import java.util.Optional;

/**
 * The key ranges of one store that scans have found empty at some cost, mostly that of tombstones,
 * so that later scans can seek past them. They are local to a replica, may be forgotten at any
 * time, and change nothing but what a scan costs. Thread-safe.
 *
 * <p>A scan sees the past, and a row may have been written since. So a range is first only
 * <em>watched</em>: from then on every put takes its key out of it. What is left becomes a gap when
 * a scan that began after that finds it empty. Without writes in between, one scan does both.
 */
public final class Gaps {
  /** Longer bounds are rounded towards the inside of their range. */
  private static final int BOUND_BYTES_MAX = 16 << 10;

  /** Where a range without an end is cut: no key space comes behind it. */
  private static final Bytes END = Bytes.of(0xff);

  private final RangeSet watched = new RangeSet();
  private final RangeSet empty = new RangeSet();
  private volatile boolean any;
  private volatile long writesBegun;
  private volatile long writesEnded;
  private volatile long finds;

  /**
   * The counters of writes and finds before a scan's snapshot was taken.
   *
   * @param writes the scan sees at least so many
   * @param finds the gaps of so many scans hold for it; later ones may have had rows at its moment
   */
  public record Stamp(long writes, long finds) {}

  /** To be called before a scan's snapshot is taken. */
  public Stamp stamp() {
    return new Stamp(writesEnded, finds);
  }

  /** A write to the store begins; one at a time. A store that one thread uses need not say so. */
  public synchronized void beginWrite() {
    writesBegun = writesEnded + 1;
  }

  /** A row is about to be put under {@code key}. */
  public void putting(Bytes key) {
    if (any) {
      synchronized (this) {
        watched.exclude(key);
        empty.exclude(key);
        any = !watched.isEmpty() || !empty.isEmpty();
      }
    }
  }

  /** The write is visible. */
  public void endWrite() {
    writesEnded = writesBegun;
  }

  /**
   * The first gap that a scan of {@code range} meets. It is empty at every moment between {@code
   * stamp} and this call.
   */
  public Optional<KeyRange> first(KeyRange range, boolean backward, Stamp stamp) {
    if (!any || range.isEmpty()) {
      return Optional.empty();
    }
    synchronized (this) {
      return empty.first(range, backward, stamp.finds());
    }
  }

  /** The first gap in {@code range}, of a store that does not change under its scans. */
  public Optional<KeyRange> first(KeyRange range, boolean backward) {
    return any ? first(range, backward, stamp()) : Optional.empty();
  }

  /**
   * A scan with {@code stamp} has passed so many {@code tombstones} in {@code range}, and no row.
   */
  public synchronized void found(KeyRange range, Stamp stamp, long tombstones) {
    Bytes from = atOrBehind(range.from());
    Bytes to = RangeSet.min(END, atOrBefore(range.to().orElse(END)));
    if (from.compareTo(to) >= 0) {
      return;
    }
    any = true;
    long find = finds + 1;
    if (stamp.writes() == writesBegun) {
      empty.add(new Range(from, to, find, tombstones));
    } else {
      confirm(new Range(from, to, find, tombstones), stamp.writes());
    }
    finds = find;
  }

  /** Makes gaps of what was watched in {@code found} since before {@code writes}. */
  private void confirm(Range found, long writes) {
    boolean pending = false;
    for (Range seen : watched.removeTouching(found.from(), found.to())) {
      Bytes start = RangeSet.max(found.from(), seen.from());
      Bytes end = RangeSet.min(found.to(), seen.to());
      if (seen.since() > writes) {
        // Scans that overlap would otherwise renew the watch for ever.
        watched.add(seen);
        pending = true;
      } else if (start.compareTo(end) < 0) {
        empty.add(new Range(start, end, found.since(), found.weight()));
      }
    }
    if (!pending) {
      watched.add(new Range(found.from(), found.to(), writesBegun, found.weight()));
    }
  }

  /** A short key that is not before {@code key}, unless that lies behind all ranges. */
  static Bytes atOrBehind(Bytes key) {
    return key.length() <= BOUND_BYTES_MAX
        ? key
        : key.slice(0, BOUND_BYTES_MAX).behindPrefix().orElse(END);
  }

  /** A short key that is not behind {@code key}. */
  static Bytes atOrBefore(Bytes key) {
    return key.length() <= BOUND_BYTES_MAX ? key : key.slice(0, BOUND_BYTES_MAX);
  }
}
