package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Picks one of a group's keys and objects, each about equally often. The sample consists of whole
 * slots, since the first names of a slot are alike, and of scattered ones, since similar names
 * crowd in neighbouring slots.
 */
public final class RandomName {
  private static final int SAMPLE_MIN = 128;

  /** Slots are read in runs that are expected to have at least so many names. */
  private static final int RUN_NAMES = 16;

  /** Bounds the walk over one run: clients can put all their names into one slot. */
  private static final long WALK_BYTES_MAX = 4 << 20;

  private static final int ROW_OVERHEAD = 64;

  private final QueryContext context;
  private final LongSupplier random;
  private Optional<Bytes> picked = Optional.empty();
  private long highestDraw = Long.MIN_VALUE;
  private long sampled;

  private RandomName(QueryContext context, LongSupplier random) {
    this.context = context;
    this.random = random;
  }

  /** A live name in the database of {@code context}; empty if there is none. */
  public static Optional<Bytes> pick(QueryContext context, LongSupplier random) {
    return new RandomName(context, random).pick();
  }

  private Optional<Bytes> pick() {
    long size = Databases.size(0, context.view());
    if (size == 0) {
      return Optional.empty();
    }
    int runs = (int) Math.min(Slot.COUNT, Long.highestOneBit(size / RUN_NAMES | 1));
    int width = Slot.COUNT / runs;
    long first = random.getAsLong();
    // An odd stride visits each of a power of two once.
    long stride = random.getAsLong() | 1;
    for (int i = 0; i < runs && (sampled < SAMPLE_MIN || picked.isEmpty()); i++) {
      int from = Math.floorMod(first + i * stride, runs) * width;
      SlotRange slots = new SlotRange(from, from + width);
      sample(RowKeys.keys(slots), this::liveKey);
      sample(ObjectKeys.heads(slots), this::liveObject);
    }
    return picked;
  }

  /** The highest draw wins, so only a few names are looked up to see whether they have expired. */
  private void sample(KeyRange range, Function<StorageCursor, Optional<Bytes>> liveName) {
    try (StorageCursor rows = context.view().scan(range)) {
      long bytes = 0;
      while ((bytes < WALK_BYTES_MAX || picked.isEmpty()) && rows.next()) {
        bytes += ROW_OVERHEAD + rows.key().length();
        if (ForeignRows.isForeign(context.ownership(), rows.key())) {
          continue;
        }
        sampled++;
        long draw = random.getAsLong();
        Optional<Bytes> name = draw >= highestDraw ? liveName.apply(rows) : Optional.empty();
        if (name.isPresent()) {
          picked = name;
          highestDraw = draw;
        }
      }
    }
  }

  private Optional<Bytes> liveKey(StorageCursor row) {
    RecordId id = RowKeys.recordId(row.key());
    return RecordLocation.withoutValue(context.view(), id, row.value()).liveAt(context.clock())
        ? Optional.of(id.name())
        : Optional.empty();
  }

  private Optional<Bytes> liveObject(StorageCursor head) {
    return context.clock().isLive(ObjectRow.decode(head.value()).endMillis())
        ? Optional.of(ObjectKeys.name(head.key()))
        : Optional.empty();
  }
}
