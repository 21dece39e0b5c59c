package io.raftwood.redis.eviction;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.machine.Eviction;
import io.raftwood.kv.object.ObjectRow;
import io.raftwood.kv.redis.EvictionPolicy;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Draws samples of the keys that a database may evict from one group. It goes round the slots like
 * a clock hand. A sample consists of whole slots, since neighbouring names are often equally old.
 * Not thread-safe.
 */
final class KeySampler {
  private static final int SAMPLE_MIN = 512;

  /** Up to so many keys, or keys with an expiry, are sampled all at once. */
  private static final int FEW = 2048;

  private static final int ROUND_WORK = 10_000;
  private static final int SEEK_WORK = 4;
  private static final int KEY_OVERHEAD = 96;

  /** Odd, so that it visits every slot; and long, since similar names crowd in nearby slots. */
  private static final int STRIDE = 397;

  private final int database;
  private final boolean onlyExpiring;
  private final Ownership ownership;
  private final Deque<KeyRange> ahead = new ArrayDeque<>();
  private final List<Key> sample = new ArrayList<>();
  private int slot;
  private int sampledSlots;
  private long sampleBytes;
  private long bytesMax;
  private long workLeft;

  /** A sampled key; {@code valueLength} is -1 for an object. */
  record Key(Bytes name, long modRevision, int valueLength) {}

  KeySampler(int database, EvictionPolicy policy, Ownership ownership) {
    this.database = database;
    this.onlyExpiring = policy == EvictionPolicy.VOLATILE_LRU;
    this.ownership = ownership;
  }

  /** Renews the bound on work. A sample may take {@code heapBytes}. */
  void beginRound(long heapBytes) {
    workLeft = ROUND_WORK;
    bytesMax = heapBytes;
  }

  /** The next sample, unless the round's work ends first. An empty list: no key can go. */
  Optional<List<Key>> next(StorageView rows) {
    while (workLeft > 0) {
      if (ahead.isEmpty()) {
        plan(rows);
      }
      read(rows, ahead.removeFirst());
      boolean lapped = ahead.isEmpty() && sampledSlots >= Slot.COUNT;
      if (lapped || sampleBytes >= bytesMax || ahead.isEmpty() && sample.size() >= SAMPLE_MIN) {
        List<Key> drawn = List.copyOf(sample);
        sample.clear();
        sampleBytes = 0;
        sampledSlots = 0;
        return Optional.of(drawn);
      }
    }
    return Optional.empty();
  }

  private void plan(StorageView rows) {
    if (sampledSlots == 0 && onlyExpiring && hasFewExpiries(rows)) {
      ahead.add(Keyspace.EXPIRY.range());
      sampledSlots = Slot.COUNT;
      return;
    }
    slot = (slot + STRIDE) % Slot.COUNT;
    SlotRange slots =
        sampledSlots == 0 && Databases.size(0, rows) <= FEW
            ? SlotRange.ALL
            : new SlotRange(slot, slot + 1);
    sampledSlots += slots.to() - slots.from();
    ahead.add(RowKeys.keys(slots));
    if (Catalogue.objects(rows).count() > 0) {
      ahead.add(ObjectKeys.heads(slots));
    }
  }

  private static boolean hasFewExpiries(StorageView rows) {
    int count = 0;
    try (StorageCursor index = rows.scan(Keyspace.EXPIRY.range())) {
      while (count <= FEW && index.next()) {
        count++;
      }
    }
    return count <= FEW;
  }

  private void read(StorageView rows, KeyRange range) {
    workLeft -= SEEK_WORK;
    try (StorageCursor cursor = rows.scan(range)) {
      while (cursor.next()) {
        Bytes key = cursor.key();
        if (workLeft <= 0 || sampleBytes >= bytesMax) {
          ahead.addFirst(new KeyRange(key, range.to()));
          return;
        }
        workLeft -= 1 + key.length() / 256;
        if (key.at(0) == Keyspace.EXPIRY.tag()) {
          Bytes expiring = RowKeys.expiringRow(key);
          rows.get(expiring).ifPresent(row -> visit(rows, expiring, row));
        } else {
          visit(rows, key, cursor.value());
        }
      }
    }
  }

  private void visit(StorageView rows, Bytes key, Bytes row) {
    if (ForeignRows.isForeign(ownership, key)) {
      return;
    }
    if (ObjectKeys.isHead(key)) {
      ObjectRow object = ObjectRow.decode(row);
      add(new Key(ObjectKeys.name(key), object.modRevision(), -1), object.expiryMillis());
    } else if (key.at(0) == Keyspace.KV.tag()) {
      RecordId id = RowKeys.recordId(key);
      // This is no snapshot, so the record may have gone since the cursor saw its pointer.
      Optional<RecordRow> string =
          row.equals(RecordLocation.BY_NAME)
              ? RecordLocation.row(rows, RowKeys.named(id))
              : Optional.of(RecordLocation.withoutValue(rows, id, row));
      string.ifPresent(found ->
          add(new Key(id.name(), found.modRevision(), found.valueLength()), found.expiryMillis()));
    }
  }

  private void add(Key key, long expiryMillis) {
    if ((expiryMillis != 0 || !onlyExpiring) && !Eviction.spares(database, key.name())) {
      sample.add(key);
      sampleBytes += KEY_OVERHEAD + key.name().length();
    }
  }
}
