package io.raftwood.redis.rdb;

import io.raftwood.bytes.Bytes;

/**
 * Writes a hash. Its encoding depends on whether any field expires, which shows only at the end.
 */
final class HashWriter implements ValueWriter {
  private final RdbVersion version;
  private final Spool spool;
  private long count;
  private long earliestExpiry;

  HashWriter(RdbVersion version, Spool spool) {
    this.version = version;
    this.spool = spool;
  }

  @Override
  public void add(RdbElement field) {
    count++;
    // An import of lines or from a running Valkey may have stored a later time.
    long expiry = Math.min(field.expiryMillis(), ValueSink.FIELD_EXPIRY_MAX);
    new RdbOutput(spool).string(field.name()).string(field.value()).number(expiry);
    if (expiry != 0 && (earliestExpiry == 0 || expiry < earliestExpiry)) {
      earliestExpiry = expiry;
    }
  }

  @Override
  public int encoding() {
    if (earliestExpiry == 0) {
      return RdbCodes.HASH;
    }
    return version == RdbVersion.VALKEY ? RdbCodes.VALKEY_HASH_EXPIRING : RdbCodes.HASH_EXPIRING;
  }

  @Override
  public void writeTo(RdbOutput out) {
    int encoding = encoding();
    if (encoding == RdbCodes.HASH_EXPIRING) {
      out.little(earliestExpiry);
    }
    out.number(count);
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
