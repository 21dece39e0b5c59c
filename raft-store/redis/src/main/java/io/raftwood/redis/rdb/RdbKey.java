package io.raftwood.redis.rdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import java.util.Optional;

/**
 * A key of an RDB file.
 *
 * @param name empty if it is too long to be read
 * @param type empty for a string, and for a type that Raftwood lacks
 * @param expiryMillis 0 = never
 */
public record RdbKey(int database, Bytes name, Optional<ObjectType> type, long expiryMillis) {
  /** Why such a key is left out. */
  public static final String FOREIGN_FILTER = "Raftwood cannot read the Bloom filters of Redis";

  public boolean isLiveAt(long millis) {
    return expiryMillis == 0 || expiryMillis > millis;
  }
}
