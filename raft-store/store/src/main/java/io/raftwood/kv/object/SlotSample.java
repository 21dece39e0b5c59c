package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * An even sample of a database's strings or objects. A slot's rows are in the order of their names,
 * and similar names have neighbouring slots. So it walks whole slots that lie far apart.
 */
final class SlotSample {
  /** At this size, every other row is dropped. */
  private static final int KEPT_MAX = 512;

  private static final int SLOTS_MAX = 64;

  /** A prime above the number of slots, so that none comes twice. */
  private static final int SLOT_STEP = 1657;

  /** No further slot is begun after so many rows. */
  private static final int ENOUGH_ROWS = 4096;

  private static final int WALKED_ROWS_MAX = 30_000;
  private static final int WALKED_BYTES_MAX = 4 << 20;

  private List<Map.Entry<Bytes, Bytes>> kept = new ArrayList<>();
  private int stride = 1;
  private int walked;
  private long bytes;

  SlotSample(StorageView database, Ownership ownership, Function<SlotRange, KeyRange> rowsOf) {
    int slots = ownership.slots().to() - ownership.slots().from();
    for (int i = 0; i < Math.min(slots, SLOTS_MAX) && walked < ENOUGH_ROWS; i++) {
      int slot = ownership.slots().from() + i * SLOT_STEP % slots;
      try (StorageCursor rows = database.scan(rowsOf.apply(new SlotRange(slot, slot + 1)))) {
        while (walked < WALKED_ROWS_MAX && bytes < WALKED_BYTES_MAX && rows.next()) {
          offer(rows.key(), rows.value());
        }
      }
    }
    kept.removeIf(row -> ForeignRows.isForeign(ownership, row.getKey()));
  }

  private void offer(Bytes key, Bytes value) {
    bytes += key.length() + (long) value.length();
    if (walked++ % stride == 0) {
      kept.add(Map.entry(key, value));
    }
    if (kept.size() == KEPT_MAX) {
      kept =
          new ArrayList<>(IntStream.range(0, KEPT_MAX / 2).mapToObj(i -> kept.get(2 * i)).toList());
      stride *= 2;
    }
  }

  /** The fraction of the rows whose key and value {@code match}; 0 if there are none. */
  double share(BiPredicate<Bytes, Bytes> match) {
    return kept.stream().filter(row -> match.test(row.getKey(), row.getValue())).count()
        / (double) Math.max(1, kept.size());
  }
}
