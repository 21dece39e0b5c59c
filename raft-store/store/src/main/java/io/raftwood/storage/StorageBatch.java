package io.raftwood.storage;

import io.raftwood.bytes.Bytes;

/**
 * Changes that become visible together. Reads through the batch see its own changes over the store,
 * so a command sees what earlier commands of the same batch did. Not thread-safe. Thrown away if
 * never committed.
 *
 * <p>A cursor over a batch shows, at each step, the batch as it is at that step: a change made
 * while the cursor is open is seen if its key is still ahead. (The store below does not change
 * meanwhile.)
 */
public interface StorageBatch extends StorageView {
  void put(Bytes key, Bytes value);

  /**
   * Replaces bytes within the value of a row. The batch may do that in place, and so change what
   * {@link #get} has returned for this row.
   *
   * @param value the row's present value
   * @return its new one
   */
  default Bytes overwrite(Bytes key, Bytes value, int offset, Bytes part) {
    byte[] changed = value.toArray();
    System.arraycopy(part.unsafeArray(), 0, changed, offset, part.length());
    Bytes next = Bytes.wrap(changed);
    put(key, next);
    return next;
  }

  /** Removes {@code key}; nothing happens if it is absent. */
  void delete(Bytes key);

  /**
   * Removes all rows of {@code range}, which has an end and is not empty, without reading them. No
   * cursor may be open. Its commit costs the tablet its cached rows and a file, so it is for many
   * rows.
   */
  void deleteRange(KeyRange range);

  /** Number of changed keys. */
  int changes();

  /**
   * Marks the batch as it is now, in place of any earlier savepoint.
   *
   * @return takes back all changes made since; no cursor may be open then
   */
  Runnable savepoint();

  @Override
  default StorageBatch within(Bytes prefix) {
    return new PrefixedView.Batch(this, prefix);
  }

  /**
   * Says that {@code range} has never had rows before this batch, so that none is looked for.
   * Changes nothing but what reads and deletions there cost.
   */
  default void assumeUnused(KeyRange range) {}
}
