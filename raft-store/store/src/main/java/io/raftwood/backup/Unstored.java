package io.raftwood.backup;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Sha256;
import java.security.MessageDigest;

/**
 * A key or table of which an import has not stored all items.
 *
 * @param digest stands for its name, which may be longer than a command's result
 * @param deferred whether none of its items was stored, and they may be sent again with another
 *     idempotency key; otherwise some were refused
 */
public record Unstored(long digest, boolean deferred) {
  private static final int TABLES = 0xff;

  public static long ofKey(int database, Bytes name) {
    MessageDigest digest = Sha256.newDigest();
    digest.update((byte) database);
    return new ByteReader(Bytes.wrap(digest.digest(name.unsafeArray()))).u64();
  }

  public static long ofTable(int database, Bytes name) {
    return ofKey(TABLES - database, name);
  }

  void write(ByteWriter writer) {
    writer.u64(digest).u8(deferred ? 1 : 0);
  }

  static Unstored read(ByteReader reader) {
    return new Unstored(reader.u64(), reader.count(1) == 1);
  }
}
