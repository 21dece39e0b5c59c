package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What the {@link ApplyView}s of a node keep, within one heap budget. The least recently used entry
 * is evicted first. Thread-safe.
 */
final class ApplyCache<V> {
  /** What the map and the objects of a value take for an entry, about. */
  private static final int ENTRY_BYTES = 384;

  private final Map<Key, Entry<V>> entries = new LinkedHashMap<>(16, 0.75f, true);
  private final long bytesMax;
  private long bytes;

  private record Key(long owner, Bytes name) {}

  private record Entry<V>(V value, int bytes) {}

  ApplyCache(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Null if there is no such entry. */
  synchronized V get(long owner, Bytes name) {
    Entry<V> entry = entries.get(new Key(owner, name));
    return entry == null ? null : entry.value();
  }

  synchronized void put(long owner, Bytes name, V value, int valueBytes) {
    Entry<V> entry = new Entry<>(value, ENTRY_BYTES + valueBytes);
    bytes += entry.bytes();
    release(entries.put(new Key(owner, name), entry));
    while (bytes > bytesMax) {
      Iterator<Entry<V>> oldest = entries.values().iterator();
      release(oldest.next());
      oldest.remove();
    }
  }

  synchronized void remove(long owner, Bytes name) {
    release(entries.remove(new Key(owner, name)));
  }

  private void release(Entry<V> entry) {
    bytes -= entry == null ? 0 : entry.bytes();
  }
}
