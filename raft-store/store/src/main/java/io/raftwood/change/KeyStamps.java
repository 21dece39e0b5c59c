package io.raftwood.change;

import io.raftwood.bytes.Bytes;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * For each Redis key of a replica, an upper bound of the revision of its last event. Unlike a row's
 * revision, it outlives the key. Keys share stamps by their hash. Written by the apply thread
 * before a change is visible, and read by any.
 */
public final class KeyStamps {
  private static final int STAMPS = 8192;

  /** The bound for the events that are not in the table. */
  private volatile long floor;

  /** Empty until a stamp is asked for, which never happens with a single data group. */
  private volatile AtomicLongArray table = new AtomicLongArray(0);

  private volatile boolean asked;

  /** Any key may have changed up to {@code revision}. */
  public void stampAll(long revision) {
    floor = revision;
  }

  /** The empty key, which is that of a flush marker, stands for all. */
  void stamp(Bytes key, long revision) {
    if (!asked || key.isEmpty()) {
      stampAll(revision);
      return;
    }
    if (table.length() == 0) {
      table = new AtomicLongArray(STAMPS);
    }
    table.set(index(key), revision);
  }

  /** No key of this name, in any database, has had an event at a later revision. */
  public long of(Bytes key) {
    asked = true;
    return Math.max(floor, table.length() == 0 ? 0 : table.get(index(key)));
  }

  private static int index(Bytes key) {
    return key.hashCode() & (STAMPS - 1);
  }
}
