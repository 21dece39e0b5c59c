package io.raftwood.kv.row;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.machine.RowMemo;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * Locates the row that holds a record. From {@link Feature#RECORDS_BY_NAME} on it is written in the
 * order of names, so that a page of names is one walk, and its row in the order of slots says no
 * more than that. What was written before has its record there until it is moved. Pure functions.
 */
public final class RecordLocation {
  /** The row by slot of a record that is stored by name. */
  public static final Bytes BY_NAME = Bytes.EMPTY;

  /** A value of up to so many bytes costs about as much to read as its summary would. */
  public static final int SHORT_VALUE_BYTES = 4096;

  /**
   * Keys that are absent, or stored by name. It keeps no value that is long enough for a summary.
   */
  private static final RowMemo<Optional<RecordRow>> KEYS = new RowMemo<>();

  private RecordLocation() {}

  /** What the command or transaction has last {@linkplain #note noted} of a key. */
  static Optional<Optional<RecordRow>> recall(StorageView view, RecordId id) {
    return id.kind() == RecordKind.KEY ? KEYS.recall(view, id.name()) : Optional.empty();
  }

  /** Notes that the record is absent, or stored by name; returns {@code row}. */
  static Optional<RecordRow> note(StorageView view, RecordId id, Optional<RecordRow> row) {
    return id.kind() == RecordKind.KEY
        ? KEYS.note(view, id.name(), row, row.isPresent() ? row.get().valueLength() : 0)
        : row;
  }

  /** Whether a row only points to a record that is stored by name. */
  public static boolean isPointer(Bytes row) {
    return row.isEmpty() || row.at(0) == RecordRow.SUMMARY_FORMAT;
  }

  /** The row by slot for a record that is written in the order of names. */
  static Bytes pointer(RecordRow row, int level) {
    boolean summed =
        row.valueLength() > SHORT_VALUE_BYTES && Feature.RECORD_SUMMARIES.isEnabledAt(level);
    return summed ? row.summary() : BY_NAME;
  }

  /** Like {@link #find}, but a large value may be missing. */
  public static Optional<RecordRow> findWithoutValue(QueryContext context, RecordId id) {
    return Feature.RECORD_SUMMARIES.isEnabledAt(context.level())
        ? recall(context.view(), id).orElseGet(() -> findBySlot(context.view(), id))
        : find(context, id);
  }

  private static Optional<RecordRow> findBySlot(StorageView view, RecordId id) {
    Optional<Bytes> bySlot = view.get(RowKeys.record(id));
    Optional<RecordRow> found = bySlot.map(row -> withoutValue(view, id, row));
    return bySlot.isEmpty() || isPointer(bySlot.get()) ? note(view, id, found) : found;
  }

  /** Like {@link #of}, but a large value may be missing. */
  public static RecordRow withoutValue(StorageView view, RecordId id, Bytes row) {
    return isPointer(row) && !row.isEmpty() ? RecordRow.ofSummary(row) : of(view, id, row);
  }

  /** Whether a group at {@code level} writes records in the order of their names. */
  public static boolean isByName(int level) {
    return Feature.RECORDS_BY_NAME.isEnabledAt(level);
  }

  /** The record at {@code key}, expired or not; none if it stands elsewhere. */
  public static Optional<RecordRow> row(StorageView view, Bytes key) {
    Optional<Bytes> row = view.get(key);
    return row.isEmpty() || isPointer(row.get())
        ? Optional.empty()
        : Optional.of(new RecordRow(row.get()));
  }

  /** The record {@code id}, expired or not. */
  public static Optional<RecordRow> find(QueryContext context, RecordId id) {
    return recall(context.view(), id).orElseGet(() -> findByName(context, id));
  }

  private static Optional<RecordRow> findByName(QueryContext context, RecordId id) {
    StorageView view = context.view();
    Bytes byName = isByName(context.level()) ? RowKeys.named(id) : RowKeys.record(id);
    Optional<RecordRow> found = row(view, byName);
    if (found.isPresent()) {
      return note(view, id, found);
    }
    Bytes bySlot = RowKeys.record(id);
    // The move's row is always cached, the row by slot seldom. But apply is charged for the latter.
    boolean elsewhere =
        !byName.equals(bySlot) && (view instanceof MeteredBatch || RecordMove.isInProgress(view));
    Optional<RecordRow> old = elsewhere ? row(view, bySlot) : Optional.empty();
    return old.isPresent() ? old : note(view, id, old);
  }

  /**
   * The record of a row in the order of slots.
   *
   * @param view a consistent snapshot
   */
  public static RecordRow of(StorageView view, RecordId id, Bytes row) {
    return isPointer(row)
        ? row(view, RowKeys.named(id)).orElseThrow(() -> new StorageException("no record " + id))
        : new RecordRow(row);
  }
}
