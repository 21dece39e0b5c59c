package io.raftwood.kv;

/**
 * Exact storage statistics. Records that have expired count until they are purged.
 *
 * @param count records
 * @param size bytes of their names and values
 * @param capacity the size with each record rounded up to a multiple of 1024
 */
public record KvStats(long count, long size, long capacity) {
  public static final KvStats ZERO = new KvStats(0, 0, 0);

  private static final long UNIT = 1024;

  public static KvStats ofRecord(long bytes) {
    return new KvStats(1, bytes, (bytes + UNIT - 1) / UNIT * UNIT);
  }

  public KvStats plus(KvStats other) {
    return new KvStats(count + other.count, size + other.size, capacity + other.capacity);
  }

  public KvStats minus(KvStats other) {
    return new KvStats(count - other.count, size - other.size, capacity - other.capacity);
  }
}
