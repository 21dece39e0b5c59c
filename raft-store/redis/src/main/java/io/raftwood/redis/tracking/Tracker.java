package io.raftwood.redis.tracking;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.DatabaseSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** One tracking connection in the {@link TrackingTable}, whose lock guards all of its state. */
public final class Tracker {
  final long id;
  volatile DatabaseSet databases;

  /** The keys that the client may have cached, oldest first. */
  final NavigableSet<Entry> entries = new TreeSet<>(Comparator.comparingLong(Entry::serial));

  final List<Bytes> prefixes = new ArrayList<>();

  /** The keys of the requests in flight, and whether each has been invalidated since. */
  final Map<Bytes, Boolean> inFlight = new TreeMap<>();

  /** The invalidated keys that the client has yet to be sent. */
  Set<Bytes> queue = new LinkedHashSet<>();

  /** The databases in which the client has ever read a tracked key. */
  DatabaseSet readIn = DatabaseSet.NONE;

  long entryBytes;
  long queueBytes;

  /** Whether the client has yet to be told to drop everything. */
  boolean flushing;

  private final Runnable wake;
  private boolean woken;

  /** A key that {@code tracker} has read. */
  record Entry(Bytes key, Tracker tracker, long serial) {}

  Tracker(long id, DatabaseSet databases, Runnable wake) {
    this.id = id;
    this.databases = databases;
    this.wake = wake;
  }

  /** The databases whose changes the client is told of. */
  public DatabaseSet databases() {
    return databases;
  }

  /** Signals new invalidations, once until {@link #polled}. */
  void wake() {
    if (!woken) {
      woken = true;
      wake.run();
    }
  }

  void polled() {
    woken = false;
    if (queue.isEmpty()) {
      // A hash table never shrinks.
      queue = new LinkedHashSet<>();
    } else {
      wake();
    }
  }
}
