package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * Where a record itself stands. From {@link KvLimits#BY_NAME_LEVEL} on it is written in the order
 * of names, so that a page of names is one walk, and its row in the order of slots says no more
 * than that. What was written before has its record there until it is moved. Pure functions.
 */
final class RecordPlace {
  /** In the order of slots: the record stands in that of names. */
  static final Bytes BY_NAME = Bytes.EMPTY;

  private RecordPlace() {}

  /** Whether a group at {@code level} writes records in the order of their names. */
  static boolean isByName(int level) {
    return level >= KvLimits.BY_NAME_LEVEL;
  }

  /** The record at {@code key}, expired or not; none if it stands elsewhere. */
  static Optional<RecordRow> row(StorageView view, Bytes key) {
    Optional<Bytes> row = view.get(key);
    return row.isEmpty() || row.get().equals(BY_NAME)
        ? Optional.empty()
        : Optional.of(new RecordRow(row.get()));
  }

  /** The record {@code id}, expired or not. */
  static Optional<RecordRow> find(QueryContext context, RecordId id) {
    StorageView view = context.view();
    Bytes byName = isByName(context.level()) ? RowKeys.named(id) : RowKeys.record(id);
    Optional<RecordRow> found = row(view, byName);
    if (found.isPresent()) {
      return found;
    }
    Bytes bySlot = RowKeys.record(id);
    Optional<Bytes> old = byName.equals(bySlot) ? Optional.empty() : view.get(bySlot);
    return old.filter(row -> !row.equals(BY_NAME)).map(RecordRow::new);
  }

  /**
   * The record of a row in the order of slots.
   *
   * @param view of one moment
   */
  static RecordRow of(StorageView view, RecordId id, Bytes row) {
    return row.equals(BY_NAME)
        ? row(view, RowKeys.named(id)).orElseThrow(() -> new StorageException("no record " + id))
        : new RecordRow(row);
  }
}
