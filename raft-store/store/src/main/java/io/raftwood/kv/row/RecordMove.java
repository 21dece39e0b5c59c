package io.raftwood.kv.row;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.slot.Slot;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The migration of records into name order, once a group's feature level allows it: slot by slot,
 * some with each command. A row says that it is in progress, and up to where it has come, so it
 * goes on after any interruption. Pure functions.
 */
public final class RecordMove {
  private static final int FORMAT = 1;
  private static final Bytes KEY = Bytes.of(Keyspace.CATALOGUE.tag(), 3);

  /** Most bytes that one command moves, exceeded by at most one record. */
  private static final long BYTES_MAX = 1 << 20;

  private RecordMove() {}

  /** Whether there may be records that are not in the order of their names. */
  public static boolean isInProgress(StorageView view) {
    return view.get(KEY).isPresent();
  }

  /** Begins the move, if there is a record to move. */
  public static void begin(StorageBatch batch) {
    try (StorageCursor rows = batch.scan(RowKeys.POINTERS)) {
      if (rows.next()) {
        write(batch, Bytes.EMPTY);
      }
    }
  }

  /** Moves the records of the next {@code limit} rows. */
  public static KvResult.Purged step(StorageBatch batch, int limit) {
    Optional<Bytes> place = place(batch);
    if (place.isEmpty()) {
      return new KvResult.Purged(0, false);
    }
    int looked = 0;
    int moved = 0;
    long bytes = 0;
    Bytes last = place.get();
    try (StorageCursor rows = batch.scan(behind(RowKeys.POINTERS, last))) {
      while (rows.next()) {
        if (looked == limit || bytes > BYTES_MAX) {
          write(batch, last);
          return new KvResult.Purged(moved, true);
        }
        last = rows.key();
        looked++;
        Bytes row = rows.value();
        if (!RecordLocation.isPointer(row)) {
          batch.put(RowKeys.named(RowKeys.recordId(last)), row);
          batch.put(last, RecordLocation.BY_NAME);
          moved++;
          bytes += row.length();
        }
      }
    }
    batch.delete(KEY);
    return new KvResult.Purged(moved, false);
  }

  /**
   * Where records may stand that are not in the order of their names: the parts of slots.
   *
   * @param level the group's feature level
   */
  public static List<KeyRange> left(
      StorageView view, int level, RecordKind kind, Bytes table, NameRange names) {
    Optional<Bytes> place = RecordLocation.isByName(level) ? place(view) : Optional.of(Bytes.EMPTY);
    if (place.isEmpty() || !RowKeys.BY_SLOT.contains(kind)) {
      return List.of();
    }
    List<KeyRange> left = new ArrayList<>();
    for (int slot : slots(view, kind, table)) {
      KeyRange range = behind(RowKeys.names(kind, slot, table, names), place.get());
      if (!range.isEmpty()) {
        left.add(range);
      }
    }
    return left;
  }

  private static List<Integer> slots(StorageView view, RecordKind kind, Bytes table) {
    List<Integer> slots = new ArrayList<>();
    for (int slot = 0; slot < Slot.COUNT && !kind.inTable(); slot++) {
      slots.add(slot);
    }
    if (kind.inTable()) {
      try (StorageCursor counts = view.scan(Catalogue.slotsOf(table))) {
        while (counts.next()) {
          slots.add(Catalogue.slotOf(counts.key()));
        }
      }
    }
    return slots;
  }

  /** The progress of the move, from 0 to 1; empty if none is in progress. */
  public static Optional<Double> progress(StorageView view) {
    return place(view).map(place -> place.isEmpty() ? 0 : progress(RowKeys.recordId(place)));
  }

  /** Keys first, then fields, then members of sets: each slot counts the same. */
  private static double progress(RecordId last) {
    double kinds = RowKeys.BY_SLOT.indexOf(last.kind()) + (double) last.slot() / Slot.COUNT;
    return kinds / RowKeys.BY_SLOT.size();
  }

  /** The key of the last row that was looked at; empty if it is not in progress. */
  private static Optional<Bytes> place(StorageView view) {
    Optional<Bytes> row = view.get(KEY);
    if (row.isPresent() && (row.get().isEmpty() || row.get().at(0) != FORMAT)) {
      throw new StorageException("a move of records of another format: " + row.get());
    }
    return row.map(place -> place.slice(1));
  }

  private static void write(StorageBatch batch, Bytes place) {
    batch.put(KEY, Bytes.of(FORMAT).concat(place));
  }

  /** The part of {@code range} behind the row {@code place}; empty = all of it. */
  private static KeyRange behind(KeyRange range, Bytes place) {
    Bytes next = place.concat(Bytes.of(0));
    return place.isEmpty() || next.compareTo(range.from()) <= 0
        ? range
        : new KeyRange(next, range.to());
  }
}
