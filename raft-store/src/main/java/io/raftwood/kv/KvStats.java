package io.raftwood.kv;

/**
 * What is stored, counted exactly. Records that have expired count until they are purged.
 *
 * @param count records
 * @param size bytes of their names and values
 * @param capacity the same with each record rounded up to a multiple of 1024
 */
public record KvStats(long count, long size, long capacity) {
  /** Nothing. */
  public static final KvStats ZERO = new KvStats(0, 0, 0);

  private static final long UNIT = 1024;

  /** The figures of one record. */
  public static KvStats ofRecord(long bytes) {
    return new KvStats(1, bytes, (bytes + UNIT - 1) / UNIT * UNIT);
  }

  /** The sum. */
  public KvStats plus(KvStats other) {
    return new KvStats(count + other.count, size + other.size, capacity + other.capacity);
  }

  /** The difference. */
  public KvStats minus(KvStats other) {
    return new KvStats(count - other.count, size - other.size, capacity - other.capacity);
  }
}
