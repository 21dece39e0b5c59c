package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.level.Feature;

/**
 * What the head of a hash says about the order and the expiries of its fields.
 *
 * @param nextSerial for the next new field; 0 = the hash does not keep the order of insertion
 * @param expiring how many fields have an expiry, including expired ones that await the purge
 * @param earliest no field expires before this time; 0 = none expires
 * @param latest the latest expiry of a field; an upper bound until the hash is saved
 */
record HashDetail(long nextSerial, long expiring, long earliest, long latest) {
  private static final HashDetail NONE = new HashDetail(0, 0, 0, 0);
  private static final Bytes NEW = NONE.withNextSerial(1).encode();

  /** The detail of an object that is created at {@code level}. */
  static Bytes initial(ObjectType type, int level) {
    return type == ObjectType.HASH && Feature.SMALL_ORDER.isEnabledAt(level) ? NEW : Bytes.EMPTY;
  }

  /** An object of another type reads like a hash without order and expiries. */
  static HashDetail of(ObjectRow head) {
    if (head.type() != ObjectType.HASH || head.detail().isEmpty()) {
      return NONE;
    }
    ByteReader reader = new ByteReader(head.detail());
    long serial = reader.varint();
    return reader.remaining() == 0
        ? NONE.withNextSerial(serial)
        : new HashDetail(serial, reader.varint(), reader.varint(), reader.varint());
  }

  Bytes encode() {
    if (expiring == 0) {
      return isOrdered() ? new ByteWriter(1).varint(nextSerial).toBytes() : Bytes.EMPTY;
    }
    return new ByteWriter(16)
        .varint(nextSerial)
        .varint(expiring)
        .varint(earliest)
        .varint(latest)
        .toBytes();
  }

  boolean isOrdered() {
    return nextSerial != 0;
  }

  /** Whether some fields may have expired at {@code clockMillis}. */
  boolean isDue(long clockMillis) {
    return expiring > 0 && earliest <= clockMillis;
  }

  HashDetail withNextSerial(long serial) {
    return new HashDetail(serial, expiring, earliest, latest);
  }

  HashDetail between(long first, long last) {
    return new HashDetail(nextSerial, expiring, first, last);
  }

  HashDetail plusExpiry(long millis) {
    long first = expiring == 0 ? millis : Math.min(earliest, millis);
    return new HashDetail(nextSerial, expiring + 1, first, Math.max(latest, millis));
  }

  HashDetail minusExpiry() {
    return expiring == 1
        ? NONE.withNextSerial(nextSerial)
        : new HashDetail(nextSerial, expiring - 1, earliest, latest);
  }
}
