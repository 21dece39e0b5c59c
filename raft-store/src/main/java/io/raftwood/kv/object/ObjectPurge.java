package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;

/**
 * Removes the elements of large objects that are gone, some with each command. Nobody reads them
 * any more: their object's number is never used again. For one command.
 */
public final class ObjectPurge {
  private static final Bytes FORMAT = Bytes.of(1);

  /** The format of a row that has both ends of what is left. */
  private static final int WITHIN = 2;

  /** Once the removed rows held so much, the others are left to the next command. */
  private static final long BYTES_MAX = 8 << 20;

  private final StorageBatch batch;
  private final int limit;
  private int removed;
  private long bytes;

  private ObjectPurge(StorageBatch batch, int limit) {
    this.batch = batch;
    this.limit = limit;
  }

  /** The rows of the object have to go. A queue has left many removed rows around them. */
  static void ask(StorageBatch batch, ObjectRow row) {
    batch.put(
        ObjectKeys.dropped(row.number()), row.type().isSequence() ? within(row.rows()) : FORMAT);
  }

  /** Some rows of the object {@code number} have to go; it has already ceased to read them. */
  static void askPart(StorageBatch batch, long number, KeyRange rows) {
    batch.put(ObjectKeys.dropped(number, rows.from()), within(rows));
  }

  /** Whether such a part that begins with {@code prefix} is left. */
  static boolean hasPart(StorageView view, long number, Bytes prefix) {
    try (StorageCursor parts = view.scan(KeyRange.prefix(ObjectKeys.dropped(number, prefix)))) {
      return parts.next();
    }
  }

  private static Bytes within(KeyRange rows) {
    return new ByteWriter(64).u8(WITHIN).sized(rows.from()).raw(rows.to().orElseThrow()).toBytes();
  }

  /** The rows that are left of the object in a row of {@link ObjectKeys#dropped}. */
  private static KeyRange left(Bytes dropped, Bytes row) {
    if (row.at(0) == WITHIN) {
      ByteReader reader = new ByteReader(row.slice(1));
      return KeyRange.of(reader.sized(), reader.rest());
    }
    return behind(ObjectKeys.rows(ObjectKeys.number(dropped)), row.slice(1));
  }

  /** Whether there is something to remove. Costs a seek. */
  public static boolean isDue(StorageView view) {
    try (StorageCursor dropped = view.scan(ObjectKeys.dropped())) {
      return dropped.next();
    }
  }

  /** Removes at most {@code limit} rows, from 0. */
  public static KvResult.Purged run(StorageBatch batch, int limit) {
    ObjectPurge purge = new ObjectPurge(batch, limit);
    boolean more = !purge.removeAll();
    return new KvResult.Purged(purge.removed, more);
  }

  /** Whether nothing is left. */
  private boolean removeAll() {
    try (StorageCursor dropped = batch.scan(ObjectKeys.dropped())) {
      while (dropped.next()) {
        if (!removeRows(dropped.key(), dropped.value())) {
          return false;
        }
      }
    }
    return true;
  }

  /**
   * Removes the rows of one object; whether nothing is left. It remembers how far it has come: rows
   * that were removed are still in the way of whoever looks for the first one.
   */
  private boolean removeRows(Bytes dropped, Bytes row) {
    KeyRange left = left(dropped, row);
    boolean bounded = row.at(0) == WITHIN;
    Bytes last = bounded ? Bytes.EMPTY : row.slice(1);
    try (StorageCursor rows = batch.scan(left)) {
      while (rows.next()) {
        if (removed == limit || bytes >= BYTES_MAX) {
          batch.put(dropped, bounded ? within(behind(left, last)) : FORMAT.concat(last));
          return false;
        }
        last = rows.key();
        bytes += last.length() + (long) rows.value().length();
        removed++;
        batch.delete(last);
      }
    }
    batch.delete(dropped);
    return true;
  }

  private static KeyRange behind(KeyRange rows, Bytes done) {
    return done.isEmpty() ? rows : new KeyRange(done.concat(Bytes.of(0)), rows.to());
  }
}
