package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.KeyEvent;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Lists the keys that one flush removes, in all its databases as many as a watch buffer holds. */
final class FlushedKeys {
  /** Less than the smallest ring of events. */
  private static final long BYTES_MAX = 12L << 20;

  /** What an event takes beside its key. */
  private static final int EVENT_BYTES = 55;

  /** A listed key takes about so many times as much heap as its event. */
  private static final int HEAP_FACTOR = 4;

  private long keysLeft;
  private long bytesLeft;

  FlushedKeys(int keysMax) {
    keysLeft = keysMax;
    bytesLeft = BYTES_MAX * keysMax / KvLimits.FLUSH_EVENTS_MAX;
  }

  /**
   * A string or object, expired or not.
   *
   * @param row its row in the order of slots
   * @param type as {@link KeyEvent#type}
   * @param version a string's, if its record was read
   * @param dueMillis its time in the expiry index, or 0; likewise
   */
  record Key(Bytes name, Bytes row, int type, long version, long dueMillis) {}

  /**
   * The group's own keys in {@code database}; empty if they are too many.
   *
   * @param withRecords whether to read the record of each string
   */
  Optional<List<Key>> list(ApplyContext database, boolean withRecords) {
    long count = Databases.size(0, database.batch());
    if (count == 0) {
      return Optional.of(List.of());
    }
    if (count > keysLeft) {
      return Optional.empty();
    }
    keysLeft -= count;
    // In the order of the records, so that their lookups read each block once.
    Map<Bytes, Bytes> strings = new TreeMap<>();
    List<Key> keys = new ArrayList<>();
    boolean fits =
        scan(
                database,
                RowKeys.keys(SlotRange.ALL),
                (row, value) -> strings.put(RowKeys.recordId(row).name(), value))
            && scan(
                database,
                ObjectKeys.heads(SlotRange.ALL),
                (row, value) -> keys.add(object(row, value)));
    for (Iterator<Map.Entry<Bytes, Bytes>> rest = strings.entrySet().iterator();
        fits && rest.hasNext(); ) {
      Map.Entry<Bytes, Bytes> string = rest.next();
      RecordId id = RecordId.key(string.getKey());
      keys.add(withRecords ? read(database, id, string.getValue()) : string(id, 0, 0));
      fits = bytesLeft >= 0;
    }
    return fits ? Optional.of(keys) : Optional.empty();
  }

  private boolean scan(ApplyContext database, KeyRange range, BiConsumer<Bytes, Bytes> own) {
    try (StorageCursor rows = database.batch().scan(range)) {
      while (bytesLeft >= 0 && rows.next()) {
        Bytes row = rows.key();
        boolean unmoved = !ObjectKeys.isHead(row) && !RecordLocation.isPointer(rows.value());
        take(database, (long) EVENT_BYTES + row.length() + (unmoved ? rows.value().length() : 0));
        if (!ForeignRows.isForeign(database.ownership(), row)) {
          own.accept(row, rows.value());
        }
      }
    }
    return bytesLeft >= 0;
  }

  private Key read(ApplyContext database, RecordId id, Bytes bySlot) {
    RecordRow record = RecordLocation.withoutValue(database.batch(), id, bySlot);
    if (bySlot.isEmpty() && record.valueLength() > RecordLocation.SHORT_VALUE_BYTES) {
      // It was written before there were summaries.
      take(database, record.valueLength());
    }
    return string(id, record.version(), record.expiryMillis());
  }

  private void take(ApplyContext database, long bytes) {
    bytesLeft -= bytes;
    MemoryMeter.use(HEAP_FACTOR * bytes);
    database.budget().take(HEAP_FACTOR * bytes);
  }

  private static Key string(RecordId id, long version, long expiryMillis) {
    return new Key(id.name(), RowKeys.record(id), KeyEvent.STRING, version, expiryMillis);
  }

  private static Key object(Bytes head, Bytes value) {
    ObjectRow row = ObjectRow.decode(value);
    return new Key(ObjectKeys.name(head), head, row.type().number(), 0, row.dueMillis());
  }
}
