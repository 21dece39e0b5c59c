package io.raftwood.raft.apply;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * A fingerprint of a group's logical content, by which replicas are compared at a barrier.
 *
 * @param hex SHA-256 over all rows in key order, 64 lower-case hexadecimal digits; each row as u32
 *     key length, key, u32 value length, value
 * @param rows number of rows
 */
public record StateHash(String hex, long rows) {
  /**
   * Hashes every row of {@code view}. Reads all of it: meant for a background thread, over a
   * snapshot.
   *
   * @throws io.raftwood.storage.StorageException when the store cannot be read; a fault
   */
  public static StateHash of(StorageView view) {
    Digest digest = new Digest();
    try (StorageCursor cursor = view.scan(KeyRange.ALL)) {
      digest.read(cursor, Long.MAX_VALUE);
    }
    return digest.finish();
  }

  /** A hash that is computed piece by piece. Not thread-safe. */
  static final class Digest {
    private final MessageDigest digest = sha256();
    private final ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);
    private long rows;
    private long bytes;

    /** Adds rows until {@link #bytes} reaches {@code limit}; returns whether more may follow. */
    boolean read(StorageCursor cursor, long limit) {
      while (bytes < limit) {
        if (!cursor.next()) {
          return false;
        }
        update(cursor.key());
        update(cursor.value());
        rows++;
      }
      return true;
    }

    private void update(Bytes part) {
      digest.update(length.putInt(0, part.length()).array());
      digest.update(part.unsafeArray());
      bytes += Integer.BYTES + part.length();
    }

    long bytes() {
      return bytes;
    }

    StateHash finish() {
      return new StateHash(HexFormat.of().formatHex(digest.digest()), rows);
    }
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
