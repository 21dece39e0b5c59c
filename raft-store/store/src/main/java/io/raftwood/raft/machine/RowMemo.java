package io.raftwood.raft.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.Feature;
import io.raftwood.storage.StorageView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Memoizes decoded rows of one kind by name, for the length of a command or transaction. The
 * entries are in its {@link MeteredBatch}, from {@link Feature#FEWER_LOOKUPS} on; other views keep
 * none. Whoever writes such a row must {@link #note} it. A rollback drops all entries.
 *
 * <p>A hit is charged as a cached row, so the bounds are part of the format.
 *
 * @param <T> immutable
 */
public final class RowMemo<T> {
  /** Nothing is evicted: the names that a long script keeps using are among its first. */
  private static final int ENTRIES_MAX = 256;

  private static final int ENTRY_BYTES_MAX = 1024;

  /** The entries of all kinds and databases. */
  static final class Entries {
    private final Map<Key, Entry> byKey = new HashMap<>();

    void clear() {
      byKey.clear();
    }
  }

  private record Key(RowMemo<?> kind, Bytes prefix, Bytes name) {}

  private record Entry(Object decoded, int rowBytes) {}

  /**
   * Whether {@code view} is metered as by earlier releases. A row that they read twice must then be
   * paid for twice.
   */
  public static boolean chargesRepeats(StorageView view) {
    return view instanceof MeteredBatch batch && batch.memo().isEmpty();
  }

  /** What was last noted for {@code name}, if that was kept. */
  @SuppressWarnings("unchecked") // Only this instance makes entries of its kind.
  public Optional<T> recall(StorageView view, Bytes name) {
    if (view instanceof MeteredBatch batch && batch.memo().isPresent()) {
      Entry entry = batch.memo().get().byKey.get(new Key(this, batch.prefix(), name));
      if (entry != null) {
        batch.chargeCached(name.length(), entry.rowBytes());
        return Optional.of((T) entry.decoded());
      }
    }
    return Optional.empty();
  }

  /** Notes the row that was read or written for {@code name}, and returns {@code decoded}. */
  public T note(StorageView view, Bytes name, T decoded, int rowBytes) {
    if (view instanceof MeteredBatch batch && batch.memo().isPresent()) {
      Map<Key, Entry> entries = batch.memo().get().byKey;
      Key key = new Key(this, batch.prefix(), name);
      if (name.length() + rowBytes > ENTRY_BYTES_MAX) {
        entries.remove(key);
      } else if (entries.size() < ENTRIES_MAX || entries.containsKey(key)) {
        entries.put(key, new Entry(decoded, rowBytes));
      }
    }
    return decoded;
  }
}
