package io.raftwood.kv.redis;

import io.raftwood.bytes.Layout;
import java.util.List;

/** The size limit of a Redis database, over all groups. As in Redis, 0 bytes are no limit. */
public record DatabaseLimit(long bytes, EvictionPolicy policy) {
  public static final DatabaseLimit NONE = new DatabaseLimit(0, EvictionPolicy.NOEVICTION);

  /** Exact as a number of JSON. */
  public static final long BYTES_MAX = 1L << 50;

  public static final Layout<DatabaseLimit> LAYOUT =
      f ->
          new DatabaseLimit(
              f.varint(DatabaseLimit::bytes, 0, BYTES_MAX),
              f.oneOf(DatabaseLimit::policy, List.of(EvictionPolicy.values())));

  public boolean isSet() {
    return bytes > 0;
  }

  public boolean evicts() {
    return isSet() && policy != EvictionPolicy.NOEVICTION;
  }

  /** Whether writes stop at {@code size}. Eviction begins at the limit, and needs room to work. */
  public boolean isFullAt(long size) {
    return isSet() && size > (evicts() ? bytes + bytes / 10 : bytes);
  }
}
