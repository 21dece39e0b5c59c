package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * A walk over the live keys and objects of a group that has all slots, by ascending slot. It reads
 * only names with a prefix, and one other name for each seek. For one thread.
 */
public final class NamesBySlot implements AutoCloseable {
  private final QueryContext context;
  private final Bytes prefix;
  private final Runnable seeks;
  private final Rows keys = new Rows(RowKeys.keys(SlotRange.ALL));
  private final Rows heads = new Rows(ObjectKeys.heads(SlotRange.ALL));

  /** Runs {@code seeks} before it opens a cursor, which costs more than a row. */
  public NamesBySlot(QueryContext context, Bytes prefix, Runnable seeks) {
    this.context = context;
    this.prefix = prefix;
    this.seeks = seeks;
  }

  /** Gives {@code taker} the strings of {@code slot}, until it returns false. */
  public void strings(int slot, Predicate<Bytes> taker) {
    if (slot < keys.nextSlot) {
      return;
    }
    keys.forEach(
        RowKeys.keysWithPrefix(slot, prefix),
        (key, value) -> {
          RecordId id = RowKeys.recordId(key);
          return !RecordLocation.withoutValue(context.view(), id, value).liveAt(context.clock())
              || taker.test(id.name());
        });
  }

  /** Like {@link #strings}, for the objects of {@code type}; empty = of any. */
  public void objects(int slot, Optional<ObjectType> type, Predicate<Bytes> taker) {
    if (slot < heads.nextSlot) {
      return;
    }
    heads.forEach(
        ObjectKeys.heads(slot, prefix),
        (key, value) -> {
          ObjectRow row = ObjectRow.decode(value);
          return type.orElse(row.type()) != row.type()
              || !context.clock().isLive(row.endMillis())
              || taker.test(ObjectKeys.name(key));
        });
  }

  @Override
  public void close() {
    keys.close();
    heads.close();
  }

  /** A cursor that seeks only if it stands before a range, so empty slots cost nothing. */
  private final class Rows {
    private final KeyRange all;
    private Optional<StorageCursor> cursor = Optional.empty();

    /** The slot of the cursor's row: earlier ones have no more. */
    private int nextSlot;

    Rows(KeyRange all) {
      this.all = all;
    }

    void forEach(KeyRange range, BiPredicate<Bytes, Bytes> taker) {
      boolean ended = false;
      if (cursor.isEmpty() || cursor.get().key().compareTo(range.from()) < 0) {
        close();
        seeks.run();
        cursor = Optional.of(context.view().scan(new KeyRange(range.from(), all.to())));
        ended = !cursor.get().next();
      }
      StorageCursor rows = cursor.get();
      while (!ended && range.contains(rows.key()) && taker.test(rows.key(), rows.value())) {
        ended = !rows.next();
      }
      nextSlot = ended ? Slot.COUNT : slotOf(rows.key());
    }

    /** The bounds of all rows end with a slot. */
    private int slotOf(Bytes key) {
      int end = all.from().length();
      return key.at(end - 2) << Byte.SIZE | key.at(end - 1);
    }

    void close() {
      cursor.ifPresent(StorageCursor::close);
      cursor = Optional.empty();
    }
  }
}
