package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** A uniform random sample of keys, of a bounded size. Not thread-safe. */
final class KeySample {
  private static final int SIZE = 1024;

  private final List<Bytes> keys = new ArrayList<>();
  private long count;

  void add(Bytes key) {
    count++;
    if (keys.size() < SIZE) {
      keys.add(key);
    } else {
      long index = ThreadLocalRandom.current().nextLong(count);
      if (index < SIZE) {
        keys.set((int) index, key);
      }
    }
  }

  List<Bytes> keys() {
    return List.copyOf(keys);
  }

  /** How many were added. */
  long count() {
    return count;
  }
}
