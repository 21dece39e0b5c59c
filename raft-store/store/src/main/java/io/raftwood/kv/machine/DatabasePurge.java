package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.object.ObjectPurge;
import io.raftwood.kv.object.PurgeBudget;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.kv.row.StoredRecord;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.util.function.Consumer;

/**
 * The part of one purge that falls to one database.
 *
 * @param expired is run for each expired key or object that is purged
 */
record DatabasePurge(ApplyContext context, Runnable expired) {
  /**
   * Removes what has expired, and then the elements of dropped objects.
   *
   * @param begins is told what earlier purges, committed or not, have left of the expiry index
   * @return whether more is due
   */
  boolean run(PurgeBudget budget, Consumer<KeyRange> begins) {
    KeyRange due = RowKeys.expiredAt(context.clockMillis());
    try (StorageCursor cursor = context.batch().scan(due)) {
      for (boolean first = true; cursor.next(); first = false) {
        if (first) {
          begins.accept(new KeyRange(cursor.key(), due.to()));
        }
        if (!budget.isLeft() || !removeExpired(cursor.key(), budget)) {
          return true;
        }
      }
    }
    KvResult.Purged elements = ObjectPurge.run(context.batch(), budget.rowsLeft());
    budget.takeRows(elements.removed());
    return elements.more();
  }

  /** Removes a record, an object or fields; returns false if expired fields may be left. */
  boolean removeExpired(Bytes expiryKey, PurgeBudget budget) {
    Bytes rowKey = RowKeys.expiringRow(expiryKey);
    if (ForeignRows.isForeign(context.ownership(), rowKey)) {
      // The owning group reports the expiry, and trimming deletes the other rows here.
      context.batch().delete(expiryKey);
      budget.take(rowKey.length());
      return true;
    }
    if (ObjectKeys.isHead(rowKey)) {
      return purgeObject(new StoredObject(context, ObjectKeys.name(rowKey)), budget);
    }
    RecordId id = RowKeys.recordId(rowKey);
    StoredRecord record = new StoredRecord(context, id);
    record.remove();
    if (id.kind() == RecordKind.KEY) {
      expired.run();
    }
    budget.take(
        id.name().length() + record.row().map(RecordRow::valueLength).orElse(0).longValue());
    return true;
  }

  private boolean purgeObject(StoredObject object, PurgeBudget budget) {
    if (object.found().isEmpty()) {
      if (!object.endsByFields()) {
        expired.run();
      }
      object.dropForGood();
      budget.take(0);
      return true;
    }
    int before = budget.rowsLeft();
    object.purgeFields(budget);
    if (budget.rowsLeft() == before) {
      // The field that was due has been renewed or removed. The visit still counts.
      budget.take(0);
    }
    return budget.isLeft();
  }
}
