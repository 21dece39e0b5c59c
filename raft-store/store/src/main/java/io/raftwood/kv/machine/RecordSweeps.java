package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeType;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.object.ObjectRow;
import io.raftwood.kv.object.PoppedKeys;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Catalogues;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.kv.row.StoredRecord;
import io.raftwood.kv.row.TreeSize;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.RowSweep;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import java.util.List;
import java.util.Optional;

/**
 * The sweeps that count and trim records and objects. Each key space is walked on its own, so no
 * row costs a lookup in another.
 */
final class RecordSweeps {
  private static final KeyRange HEADS = ObjectKeys.heads(SlotRange.ALL);

  /** In key order. */
  static final List<RowSweep> COUNT =
      List.of(
          new RowSweep(Keyspace.SORTED_SET.range(), RecordSweeps::countMember),
          TreeSize.COUNT,
          new RowSweep(RowKeys.BY_NAME, RecordSweeps::countRecord),
          new RowSweep(HEADS, RecordSweeps::countObject));

  static final List<RowSweep> TRIM =
      List.of(
          RowSweep.deleting(RowKeys.POINTERS, ForeignRows::isForeign),
          RowSweep.deleting(
              Keyspace.SORTED_SET.range(),
              (ownership, key) -> ownership.isForeign(RowKeys.sortedSetOf(key))),
          RowSweep.deleting(Catalogue.TABLES, (ownership, key) -> true),
          Catalogues.CLEAR,
          TreeSize.TRIM,
          RowSweep.deleting(Keyspace.EXPIRY.range(), ExpiryPurger::isForeign),
          new RowSweep(RowKeys.BY_NAME, RecordSweeps::trimRecord),
          new RowSweep(HEADS, RecordSweeps::trimObject),
          PoppedKeys.TRIM);

  private RecordSweeps() {}

  private static Optional<KeyRange> countMember(ApplyContext context, Bytes key, Bytes value) {
    return RowKeys.isByMember(key) ? countRecord(context, key, value) : Optional.empty();
  }

  private static Optional<KeyRange> countRecord(ApplyContext context, Bytes key, Bytes value) {
    RecordId id = RowKeys.anyId(key);
    Catalogues.changeHalf(
        context, id, Catalogue.figures(context.database(), id, new RecordRow(value)));
    return Optional.empty();
  }

  private static Optional<KeyRange> countObject(ApplyContext context, Bytes key, Bytes value) {
    Bytes name = ObjectKeys.name(key);
    int slot = context.ownership().rule().slotOf(name);
    Catalogue.changeObjects(Catalogues.half(context, slot), ObjectRow.decode(value).figures(name));
    return Optional.empty();
  }

  private static Optional<KeyRange> trimRecord(ApplyContext context, Bytes key, Bytes value) {
    RecordId id = RowKeys.anyId(key);
    if (ForeignRows.isForeign(context.ownership(), id)) {
      context.batch().delete(key);
      if (TestFault.TRIM_REPORTS.active()) {
        context
            .changes()
            .removed(StoredRecord.subject(id), ChangeType.DELETED, new RecordRow(value).version());
      }
    }
    return Optional.empty();
  }

  private static Optional<KeyRange> trimObject(ApplyContext context, Bytes key, Bytes value) {
    if (!ForeignRows.isForeign(context.ownership(), key)) {
      return Optional.empty();
    }
    context.batch().delete(key);
    return Optional.of(ObjectRow.decode(value).rows());
  }
}
