package io.raftwood.storage;

import io.raftwood.bytes.Bytes;

/**
 * Walks entries in order. Starts before the first one. Not thread-safe; holds native memory until
 * closed.
 */
public interface StorageCursor extends AutoCloseable {
  /** Moves to the next entry; {@code false} when there is none. */
  boolean next();

  /**
   * Moves an ascending cursor to the first entry from {@code least} on, which lies behind the
   * current one; {@code false} when there is none.
   */
  default boolean skipTo(Bytes least) {
    while (next()) {
      if (key().compareTo(least) >= 0) {
        return true;
      }
    }
    return false;
  }

  /** The current entry's key; valid after {@link #next} returned {@code true}. */
  Bytes key();

  /** The current entry's value; valid after {@link #next} returned {@code true}. */
  Bytes value();

  @Override
  void close();
}
