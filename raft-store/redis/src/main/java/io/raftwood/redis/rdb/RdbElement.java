package io.raftwood.redis.rdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ElementItem;

/**
 * An element, with name and value as in an {@link io.raftwood.kv.redis.ElementItem}. A string is
 * one element with an empty name.
 *
 * @param expiryMillis of a hash field; 0 = never
 */
public record RdbElement(Bytes name, Bytes value, long expiryMillis) {
  public RdbElement(Bytes name, Bytes value) {
    this(name, value, 0);
  }

  public static RdbElement of(ElementItem item) {
    return new RdbElement(item.element(), item.value(), item.fieldExpiryMillis());
  }

  /** This element of the object {@code key}. */
  public ElementItem toItem(RdbKey key) {
    return new ElementItem(
        key.type().orElseThrow(), key.name(), 0, 0, key.expiryMillis(), name, value, expiryMillis);
  }

  /** The bytes of name and value. */
  public int length() {
    return name.length() + value.length();
  }

  public boolean isLiveAt(long millis) {
    return expiryMillis == 0 || expiryMillis > millis;
  }
}
