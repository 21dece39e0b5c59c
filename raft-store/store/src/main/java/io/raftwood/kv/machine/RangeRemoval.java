package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.KvCommand.DeleteRange;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.row.Catalogues;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.RecordMove;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.kv.row.SharedMark;
import io.raftwood.kv.row.StoredRecord;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * Applies a {@link DeleteRange}. It removes records one by one, since each also has rows in the
 * order of slots, of expiries or of scores, and is counted and watched.
 *
 * @param expired is told the database of each expired key that is removed
 */
record RangeRemoval(ApplyContext context, IntConsumer expired) {
  /** Results are small, so they have only a prefix of the next name. No name is skipped by that. */
  private static final int NEXT_BYTES_MAX = 1024;

  KvResult run(DeleteRange command) {
    if (command.atomic() && isSpread(command)) {
      return new KvResult.Spread();
    }
    if (!context.budget().isLeft()) {
      return new KvResult.Crowded();
    }
    List<RecordId> found = new ArrayList<>();
    // Records of the first feature level are not in name order until the leader has moved them.
    Optional<Bytes> next =
        RecordMove.isInProgress(context.batch()) ? Optional.of(Bytes.EMPTY) : find(command, found);
    if (command.atomic() && next.isPresent()) {
      return new KvResult.PageTooLarge();
    }
    int count = 0;
    for (RecordId id : found) {
      count += remove(id) ? 1 : 0;
    }
    if (count > 0 && command.table().isEmpty() && context.database() == 0) {
      SharedMark.set(context);
    }
    return new KvResult.Removed(count, next, context.budget().entryIndex());
  }

  private boolean isSpread(DeleteRange command) {
    Ownership ownership = context.ownership();
    return !ownership.slots().equals(SlotRange.ALL) && command.isSpread(ownership.rule());
  }

  /** Adds the records that fit the command to {@code found}; returns where the others begin. */
  private Optional<Bytes> find(DeleteRange command, List<RecordId> found) {
    Optional<KeyRange> range =
        kindOf(command.table())
            .map(kind -> RowKeys.named(kind, command.table(), command.names()))
            .filter(rows -> !rows.isEmpty());
    if (range.isEmpty()) {
      return Optional.empty();
    }
    long bytes = 0;
    try (StorageCursor rows = context.batch().scan(range.get())) {
      for (int looked = 0; rows.next(); looked++) {
        RecordId id = RowKeys.anyId(rows.key());
        if (looked == command.limit() || bytes >= KvLimits.PAGE_BYTES_MAX) {
          return Optional.of(id.name().slice(0, Math.min(id.name().length(), NEXT_BYTES_MAX)));
        }
        long size = (long) rows.key().length() + rows.value().length();
        bytes += size;
        context.budget().takeRangeRow(size);
        if (!ForeignRows.isForeign(context.ownership(), id)) {
          found.add(id);
        }
      }
    }
    return Optional.empty();
  }

  private Optional<RecordKind> kindOf(Bytes table) {
    return table.isEmpty()
        ? Optional.of(RecordKind.KEY)
        : Catalogues.kindOf(context.asQuery(), table);
  }

  /** Returns whether the record had not expired. */
  private boolean remove(RecordId id) {
    StoredRecord record = new StoredRecord(context, id);
    boolean live = record.liveAt(context.clockMillis()).isPresent();
    record.remove();
    if (live) {
      record.report(EventName.DEL);
    } else if (id.kind() == RecordKind.KEY) {
      expired.accept(context.database());
    }
    return live;
  }
}
