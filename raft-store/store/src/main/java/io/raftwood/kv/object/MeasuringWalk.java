package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Goes round the heads of a database in bounded steps, and reads the objects that are not measured.
 * Between two steps within one object it keeps a snapshot, for which a tablet's close waits. Not
 * thread-safe.
 */
public final class MeasuringWalk implements AutoCloseable {
  private static final KeyRange HEADS = ObjectKeys.heads(SlotRange.ALL);

  /** Also bounds the results of a step, to about 1,000 objects and 128 KiB of names. */
  private static final int STEP_WORK = 32_768;

  private static final int SEEK_WORK = 32;
  private static final int NAME_BYTES_PER_WORK = 4;
  private static final int BYTES_PER_WORK = 1024;

  private KeyRange ahead = HEADS;
  private Optional<StorageSnapshot> moment = Optional.empty();

  /** What is left to read of the object whose head is the first one {@link #ahead}. */
  private Optional<KeyRange> unread = Optional.empty();

  private long bytes;
  private long workLeft;

  /** An object's measurement, and its size when it was read. */
  public record Result(Measurement measurement, SizeSurvey.Weighed weighed) {}

  /** The objects that one more step has read to their ends. */
  public List<Result> step(StorageView database, Ownership ownership) {
    List<Result> results = new ArrayList<>();
    if (Catalogue.objects(database).unmeasured() == 0) {
      close();
      return results;
    }
    workLeft = STEP_WORK;
    boolean resumed = unread.isPresent();
    moment = moment.or(() -> Optional.of(database.moment()));
    try (StorageCursor heads = moment.get().scan(ahead)) {
      ahead = HEADS;
      while (heads.next()) {
        Bytes head = heads.key();
        if (workLeft <= 0 || !visit(head, ObjectRow.decode(heads.value()), ownership, results)) {
          ahead = new KeyRange(head, HEADS.to());
          break;
        }
        // An old snapshot pins dead rows, so it serves only the object that it was kept for.
        workLeft = resumed ? 0 : workLeft;
      }
    }
    if (unread.isEmpty() || !results.isEmpty()) {
      close();
    }
    return results;
  }

  /** Returns whether it is done with the object. */
  private boolean visit(Bytes head, ObjectRow object, Ownership ownership, List<Result> results) {
    workLeft -= 1 + head.length() / BYTES_PER_WORK;
    if (object.count().measured() || ForeignRows.isForeign(ownership, head)) {
      return true;
    }
    if (!read(object)) {
      return false;
    }
    ByteCount count = object.count();
    results.add(
        new Result(
            new Measurement(
                ObjectKeys.name(head), object.number(), count.restarts(), bytes - count.bytes()),
            new SizeSurvey.Weighed(head, object.size(), bytes)));
    workLeft -= head.length() / NAME_BYTES_PER_WORK;
    return true;
  }

  /** Adds up {@link #bytes}; returns whether it came to the end. */
  private boolean read(ObjectRow object) {
    bytes = unread.isPresent() ? bytes : 0;
    KeyRange range = unread.orElseGet(object::elements);
    workLeft -= SEEK_WORK;
    try (StorageCursor rows = moment.orElseThrow().scan(range)) {
      while (rows.next()) {
        if (workLeft <= 0) {
          unread = Optional.of(new KeyRange(rows.key(), range.to()));
          return false;
        }
        long element = ElementRows.bytes(object.type(), rows.key(), rows.value());
        bytes += element;
        workLeft -= 1 + element / BYTES_PER_WORK;
      }
    }
    unread = Optional.empty();
    return true;
  }

  /** Releases the snapshot. A further step begins its object again. */
  @Override
  public void close() {
    moment.ifPresent(StorageSnapshot::close);
    moment = Optional.empty();
    unread = Optional.empty();
  }
}
