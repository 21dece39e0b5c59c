package io.raftwood.redis.rdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.ObjectType;
import io.raftwood.kv.ScoreValue;

/** Writes a list, set, sorted set or hash plainly. A server packs small ones as it loads them. */
final class CollectionWriter implements ValueWriter {
  private final ObjectType type;
  private final RdbVersion version;
  private final Spool spool;
  private long count;
  private long earliestExpiry;

  CollectionWriter(ObjectType type, RdbVersion version, Spool spool) {
    this.type = type;
    this.version = version;
    this.spool = spool;
  }

  @Override
  public void add(RdbElement element) {
    count++;
    RdbOutput out =
        new RdbOutput(spool).string(type == ObjectType.LIST ? element.value() : element.name());
    // An import of lines or from a running Valkey may have stored a later time.
    long expiry = Math.min(element.expiryMillis(), ValueSink.FIELD_EXPIRY_MAX);
    if (type == ObjectType.SORTED_SET) {
      out.little(Double.doubleToLongBits(ScoreValue.score(element.value())));
    } else if (type == ObjectType.HASH) {
      out.string(element.value()).number(expiry);
    }
    if (expiry != 0 && (earliestExpiry == 0 || expiry < earliestExpiry)) {
      earliestExpiry = expiry;
    }
  }

  @Override
  public int encoding() {
    if (earliestExpiry != 0) {
      return version == RdbVersion.VALKEY ? RdbCodes.VALKEY_HASH_EXPIRING : RdbCodes.HASH_EXPIRING;
    }
    return switch (type) {
      case LIST -> RdbCodes.LIST;
      case SET -> RdbCodes.SET;
      case SORTED_SET -> RdbCodes.ZSET;
      default -> RdbCodes.HASH;
    };
  }

  @Override
  public void writeTo(RdbOutput out) {
    int encoding = encoding();
    if (encoding == RdbCodes.HASH_EXPIRING) {
      out.little(earliestExpiry);
    }
    out.number(count);
    if (type != ObjectType.HASH) {
      spool.moveTo(out);
      return;
    }
    RdbInput fields = spool.input(0, spool.size());
    while (fields.remaining() > 0) {
      Bytes name = fields.string(Integer.MAX_VALUE).orElseThrow();
      Bytes value = fields.string(Integer.MAX_VALUE).orElseThrow();
      long expiry = fields.number();
      if (encoding == RdbCodes.HASH_EXPIRING) {
        out.number(expiry == 0 ? 0 : expiry - earliestExpiry + 1);
      }
      out.string(name).string(value);
      if (encoding == RdbCodes.VALKEY_HASH_EXPIRING) {
        out.little(expiry == 0 ? -1 : expiry);
      }
    }
  }

  @Override
  public void close() {
    spool.close();
  }
}
