package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A uniform random sample of distinct keys, of a bounded size: those with the smallest hashes. A
 * key that is written a thousand times has only one old value on disk. Not thread-safe.
 */
final class KeySample {
  private static final int SIZE = 1024;

  /** A key can hold a member of 2 MiB. */
  private static final long BYTES_MAX = 256 << 10;

  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private final long seed = ThreadLocalRandom.current().nextLong();
  private final NavigableMap<Long, Bytes> keys = new TreeMap<>();

  private long bytes;

  /** The smallest hash that was left out. */
  private long bound = Long.MAX_VALUE;

  void add(Bytes key) {
    long hash = seed;
    for (byte next : key.unsafeArray()) {
      hash = (hash ^ next) * MULTIPLIER;
      hash ^= hash >>> Integer.SIZE;
    }
    hash = (hash * MULTIPLIER) >>> 1;
    if (hash < bound && keys.putIfAbsent(hash, key) == null) {
      bytes += key.length();
      while (keys.size() > SIZE || (bytes > BYTES_MAX && keys.size() > 1)) {
        Map.Entry<Long, Bytes> last = keys.pollLastEntry();
        bound = last.getKey();
        bytes -= last.getValue().length();
      }
    }
  }

  List<Bytes> keys() {
    return List.copyOf(keys.values());
  }

  /** How many distinct keys were added; beyond the sample's size, within some percent. */
  long count() {
    return Math.round(keys.size() * ((double) Long.MAX_VALUE / bound));
  }
}
