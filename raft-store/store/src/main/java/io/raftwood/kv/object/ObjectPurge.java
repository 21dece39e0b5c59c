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
import java.util.ArrayList;
import java.util.List;

/**
 * The incremental purge of the elements of large removed objects. Nobody reads them any more: their
 * object's number is never used again. For one command.
 */
public final class ObjectPurge {
  private static final Bytes FORMAT = Bytes.of(1);

  /** The format of a row that has both ends of what is left. */
  private static final int WITHIN = 2;

  /** A command stops once the removed rows reach this size. */
  private static final long BYTES_MAX = 8 << 20;

  private final StorageBatch batch;
  private final int limit;
  private int removed;
  private long bytes;

  private ObjectPurge(StorageBatch batch, int limit) {
    this.batch = batch;
    this.limit = limit;
  }

  /** Schedules the object's rows for purging, bounded to skip the tombstones around a queue. */
  static void ask(StorageBatch batch, ObjectRow row) {
    batch.put(
        ObjectKeys.dropped(row.number()), row.type().isSequence() ? within(row.rows()) : FORMAT);
  }

  /** Schedules rows of the object {@code number} that it no longer reads for purging. */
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
   * Removes one object's rows; returns whether it finished. Progress is stored, so that the next
   * purge need not scan the tombstones.
   */
  private boolean removeRows(Bytes dropped, Bytes row) {
    KeyRange left = left(dropped, row);
    boolean bounded = row.at(0) == WITHIN;
    Bytes last = bounded ? Bytes.EMPTY : row.slice(1);
    List<Bytes> keys = new ArrayList<>();
    boolean more;
    try (StorageCursor rows = batch.scan(left)) {
      for (more = rows.next(); more && removed != limit && bytes < BYTES_MAX; more = rows.next()) {
        last = rows.key();
        bytes += last.length() + (long) rows.value().length();
        removed++;
        keys.add(last);
      }
    }
    // Afterwards, because a cursor has the batch sort each change that is made while it moves.
    keys.forEach(batch::delete);
    if (more) {
      batch.put(dropped, bounded ? within(behind(left, last)) : FORMAT.concat(last));
    } else {
      batch.delete(dropped);
    }
    return !more;
  }

  private static KeyRange behind(KeyRange rows, Bytes done) {
    return done.isEmpty() ? rows : new KeyRange(done.concat(Bytes.of(0)), rows.to());
  }
}
