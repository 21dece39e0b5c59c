package io.raftwood.redis.tracking;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.memory.ByteBudget;
import io.raftwood.redis.tracking.Tracker.Entry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The keys that a node's clients may have cached, and the invalidations that wait for them. At each
 * of its bounds it invalidates more than it must, never less. Thread-safe.
 */
public final class TrackingTable {
  /** The heap overhead of a tracked key, a queued key or a prefix. */
  static final int OVERHEAD_BYTES = 160;

  /** The work on prefixes for one page of events, whose thread serves subscribers too. */
  static final int BROADCAST_STEPS_MAX = 200_000;

  private static final int ORIGINS_MAX = 16_384;
  private static final int POLL_BYTES = 16 << 10;

  /** The bounds of one key's range in {@link #entries}. */
  private static final Tracker FIRST = new Tracker(0, DatabaseSet.NONE, () -> {});

  private static final Tracker LAST = new Tracker(Long.MAX_VALUE, DatabaseSet.NONE, () -> {});

  private final long bytesMax;
  private final ByteBudget account;
  private final Set<Tracker> trackers = new HashSet<>();
  private final NavigableSet<Entry> entries =
      new TreeSet<>(Comparator.comparing(Entry::key).thenComparingLong(one -> one.tracker().id));
  private final PrefixIndex prefixes = new PrefixIndex();

  /** The origins of recent writes under {@code NOLOOP}, with the IDs of their trackers. */
  private final Map<Long, Long> origins = new LinkedHashMap<>();

  private final Map<FlushReason, Long> flushes = new EnumMap<>(FlushReason.class);
  private long serial;
  private long entryBytes;
  private long prefixBytes;
  private long queueBytes;
  private long invalidations;
  private long evictions;

  /** Why a client is told to drop its whole cache. */
  public enum FlushReason {
    /** The node has missed events. */
    GAP,
    /** The node cannot confirm that it has the recent events. */
    BEHIND,
    /** The databases of the client's user have changed. */
    RIGHTS,
    /** Keys have expired whose purge, and so whose events, are late. */
    EXPIRY,
    /** There are more invalidations than the client reads, or the node can match. */
    OVERFLOW,
    /** A database was flushed that had too many keys to name them. */
    FLUSH
  }

  /** What to send to a client: that it drop its whole cache, or else these keys. */
  public record Invalidations(boolean all, List<Bytes> keys) {}

  /** The table's size and counters. A key counts once for each client that has read it. */
  public record Figures(
      int clients,
      int keys,
      int prefixes,
      long bytes,
      long invalidations,
      long evictions,
      Map<FlushReason, Long> flushes) {}

  /**
   * An empty table.
   *
   * @param bytesMax for keys and prefixes; queued invalidations may take half as much again
   * @param account is charged for the memory in use
   */
  public TrackingTable(long bytesMax, ByteBudget account) {
    this.bytesMax = bytesMax;
    this.account = account;
    Stream.of(FlushReason.values()).forEach(reason -> flushes.put(reason, 0L));
  }

  /** Adds a client. {@code wake} asks for a {@link #poll}; it must be short and not block. */
  public synchronized Tracker open(DatabaseSet databases, Runnable wake) {
    Tracker tracker = new Tracker(++serial, databases, wake);
    trackers.add(tracker);
    return tracker;
  }

  /** Changes a client's databases. It drops its cache, whose keys may no longer be followed. */
  public synchronized void confine(Tracker tracker, DatabaseSet databases) {
    tracker.databases = databases;
    flush(tracker, FlushReason.RIGHTS);
  }

  /** Removes a client, which may then only be polled. */
  public synchronized void close(Tracker tracker) {
    trackers.remove(tracker);
    clear(tracker);
    tracker.flushing = false;
    for (Bytes prefix : tracker.prefixes) {
      prefixes.remove(prefix, tracker);
      prefixBytes += charged(-cost(prefix));
    }
  }

  /** Adds prefixes that are new to {@code tracker}; false if the node has no memory for them. */
  public synchronized boolean broadcast(Tracker tracker, Collection<Bytes> added) {
    long bytes = added.stream().mapToLong(TrackingTable::cost).sum();
    if (prefixBytes + bytes > bytesMax / 4) {
      return false;
    }
    prefixBytes += charged(bytes);
    tracker.prefixes.addAll(added);
    added.forEach(prefix -> prefixes.add(prefix, tracker));
    evict();
    return true;
  }

  /**
   * To be called before a request is executed, so that no change can fall between a read and its
   * entry. Invalidations of {@code keys} wait for {@link #replied}: ahead of the reply, they would
   * leave its older value in the cache.
   *
   * @param track whether to add the keys to the table
   */
  public synchronized void requested(Tracker tracker, List<Bytes> keys, boolean track) {
    for (Bytes key : keys) {
      tracker.inFlight.putIfAbsent(key, false);
      Entry entry = new Entry(key, tracker, ++serial);
      if (track && entries.add(entry)) {
        tracker.entries.add(entry);
        chargeEntry(tracker, cost(key));
        evict();
      }
    }
  }

  /** To be called before {@code tracker} reads keys of {@code databases} that it may cache. */
  synchronized void readsIn(Tracker tracker, DatabaseSet databases) {
    tracker.readIn = new DatabaseSet(tracker.readIn.bits() | databases.bits());
  }

  /** To be called once the replies to all requests are in the client's output. */
  public synchronized void replied(Tracker tracker) {
    List<Bytes> held = tracker.inFlight.keySet().stream().filter(tracker.inFlight::get).toList();
    tracker.inFlight.clear();
    held.forEach(key -> enqueue(tracker, key));
  }

  /** Keeps the events with this {@link KeyEvent#origin} from {@code tracker}. */
  public synchronized void ignore(Tracker tracker, long origin) {
    if (origin != 0) {
      origins.put(origin, tracker.id);
    }
    if (origins.size() > ORIGINS_MAX) {
      origins.remove(origins.keySet().iterator().next());
    }
  }

  /** Whether a change of {@code key} would be sent to one of the trackers that {@code count}. */
  public synchronized boolean isTracked(Bytes key, Predicate<Tracker> count) {
    List<Tracker> broadcasting = new ArrayList<>();
    prefixes.match(key, broadcasting::add);
    return broadcasting.stream().anyMatch(count)
        || entriesOf(key).stream().map(Entry::tracker).anyMatch(count);
  }

  /** Takes the next invalidations. If more remain, the tracker is woken again. */
  public synchronized Invalidations poll(Tracker tracker) {
    List<Bytes> keys = new ArrayList<>();
    long bytes = 0;
    Iterator<Bytes> queued = tracker.queue.iterator();
    while (queued.hasNext() && bytes < POLL_BYTES) {
      Bytes key = queued.next();
      queued.remove();
      keys.add(key);
      bytes += cost(key);
    }
    chargeQueue(tracker, -bytes);
    invalidations += keys.size();
    Invalidations next = new Invalidations(tracker.flushing, keys);
    tracker.flushing = false;
    tracker.polled();
    return next;
  }

  public synchronized Figures figures() {
    return new Figures(
        trackers.size(),
        entries.size(),
        prefixes.size(),
        entryBytes + prefixBytes + queueBytes,
        invalidations,
        evictions,
        Map.copyOf(flushes));
  }

  /** Invalidates the keys of a page of committed events. */
  synchronized void changed(List<KeyEvent> events) {
    int steps = 0;
    for (KeyEvent event : events) {
      if (event.isFlushMarker()) {
        flushAll(FlushReason.FLUSH, tracker -> tracker.databases.contains(event.database()));
        continue;
      }
      // A write that finds a key expired reports that too, but has not caused it.
      boolean expiry = event.name() == EventName.EXPIRED || event.name() == EventName.HEXPIRED;
      long writer = expiry ? 0 : origins.getOrDefault(event.origin(), 0L);
      Predicate<Tracker> told = one -> one.id != writer && one.databases.contains(event.database());
      for (Entry entry : List.copyOf(entriesOf(event.key()))) {
        if (told.test(entry.tracker())) {
          remove(entry);
          invalidate(entry.tracker(), entry.key());
        }
      }
      if (steps <= BROADCAST_STEPS_MAX) {
        steps +=
            prefixes.match(
                event.key(),
                tracker -> {
                  if (told.test(tracker)) {
                    invalidate(tracker, event.key());
                  }
                });
      }
    }
    if (steps > BROADCAST_STEPS_MAX) {
      trackers.stream()
          .filter(tracker -> !tracker.prefixes.isEmpty())
          .forEach(tracker -> flush(tracker, FlushReason.OVERFLOW));
    }
  }

  /** Invalidates all that any client may have cached. */
  synchronized void flushAll(FlushReason reason) {
    flushAll(reason, tracker -> true);
  }

  /** Invalidates all for the clients that may have cached an expired key of {@code database}. */
  synchronized void flushReadersOf(int database) {
    flushAll(
        FlushReason.EXPIRY,
        tracker ->
            tracker.databases.contains(database)
                && (tracker.readIn.contains(database) || !tracker.prefixes.isEmpty()));
  }

  private void flushAll(FlushReason reason, Predicate<Tracker> concerned) {
    trackers.stream()
        .filter(concerned)
        .filter(tracker ->
            !tracker.entries.isEmpty()
                || !tracker.prefixes.isEmpty()
                || !tracker.inFlight.isEmpty())
        .forEach(tracker -> flush(tracker, reason));
  }

  private Set<Entry> entriesOf(Bytes key) {
    return entries.subSet(new Entry(key, FIRST, 0), new Entry(key, LAST, 0));
  }

  /** Takes the oldest keys of the client with the most; several, since finding it takes a scan. */
  private void evict() {
    while (entryBytes + prefixBytes > bytesMax) {
      Tracker largest = Collections.max(trackers, Comparator.comparingLong(one -> one.entryBytes));
      long target = Math.max(0, largest.entryBytes - 1 - bytesMax / 1024);
      while (largest.entryBytes > target) {
        Entry oldest = largest.entries.first();
        remove(oldest);
        invalidate(largest, oldest.key());
        evictions++;
      }
    }
  }

  private void invalidate(Tracker tracker, Bytes key) {
    if (tracker.inFlight.replace(key, true) == null) {
      enqueue(tracker, key);
    }
  }

  private void enqueue(Tracker tracker, Bytes key) {
    if (tracker.flushing || !tracker.queue.add(key)) {
      return;
    }
    chargeQueue(tracker, cost(key));
    if (queueBytes > bytesMax / 4 && tracker.queueBytes > bytesMax / 4 / trackers.size()
        || queueBytes > bytesMax / 2) {
      flush(tracker, FlushReason.OVERFLOW);
    }
    tracker.wake();
  }

  private void flush(Tracker tracker, FlushReason reason) {
    clear(tracker);
    tracker.inFlight.replaceAll((key, invalidated) -> true);
    flushes.merge(reason, tracker.flushing ? 0L : 1L, Long::sum);
    tracker.flushing = true;
    tracker.wake();
  }

  private void clear(Tracker tracker) {
    while (!tracker.entries.isEmpty()) {
      remove(tracker.entries.first());
    }
    tracker.queue = new LinkedHashSet<>();
    chargeQueue(tracker, -tracker.queueBytes);
  }

  private void remove(Entry entry) {
    entries.remove(entry);
    entry.tracker().entries.remove(entry);
    chargeEntry(entry.tracker(), -cost(entry.key()));
  }

  private void chargeEntry(Tracker tracker, long bytes) {
    tracker.entryBytes += bytes;
    entryBytes += charged(bytes);
  }

  private void chargeQueue(Tracker tracker, long bytes) {
    tracker.queueBytes += bytes;
    queueBytes += charged(bytes);
  }

  private long charged(long bytes) {
    account.adjust(bytes);
    return bytes;
  }

  private static long cost(Bytes name) {
    return (long) OVERHEAD_BYTES + name.length();
  }
}
