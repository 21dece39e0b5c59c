package io.raftwood.storage.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Estimates the dead bytes in the blob files of one database from the files alone: it compares the
 * blobs at evenly spaced offsets with the values that their keys have now.
 */
final class BlobSample {
  private static final int BLOBS = 32;

  /** So much of a value is compared. A record begins with its version. */
  private static final int COMPARED_BYTES = 256;

  /** The length of incompressible literals comes first, and takes a byte for 255 of them. */
  private static final int READ_BYTES = 256 << 10;

  /** In LZ4, a length of this much goes on in further bytes. */
  private static final int LENGTH_MASK = 15;

  private static final int MATCH_BYTES_MIN = 4;

  private BlobSample() {}

  /** Reads values. */
  static long deadBytes(RocksDB db) throws RocksDBException {
    NavigableMap<Long, Path> byOffset = new TreeMap<>();
    long bytes = 0;
    for (String name : db.getLiveFiles(false).files) {
      if (name.endsWith(".blob")) {
        Path file = Path.of(db.getName(), name);
        byOffset.put(bytes, file);
        bytes += file.toFile().length();
      }
    }
    int dead = 0;
    for (int at = 0; at < BLOBS && bytes > 0; at++) {
      long offset = (long) ((at + 0.5) / BLOBS * bytes);
      long begin = byOffset.floorKey(offset);
      dead += isDead(db, byOffset.get(begin), offset - begin) ? 1 : 0;
    }
    return bytes * dead / BLOBS;
  }

  private static boolean isDead(RocksDB db, Path file, long offset) {
    try (ReadOptions options = new ReadOptions()) {
      Optional<BlobFile.Blob> blob = BlobFile.blobAt(file, offset, READ_BYTES);
      if (blob.isEmpty()) {
        return false;
      }
      byte[] live = new byte[COMPARED_BYTES];
      int length = db.get(options.setFillCache(false), blob.get().key().unsafeArray(), live);
      return !mayBe(ByteBuffer.wrap(blob.get().beginning().unsafeArray()), length, live);
    } catch (IOException | RocksDBException e) {
      return false; // deleted meanwhile, or damage, which readers and the scrubber report
    }
  }

  /**
   * Whether a blob fits a value of {@code length} with that {@code beginning}. A blob is the length
   * as a varint and a block of LZ4, whose literals can be compared without unpacking it.
   */
  private static boolean mayBe(ByteBuffer blob, int length, byte[] beginning) {
    long stored = 0;
    for (int shift = 0, part = 0x80; part >= 0x80; shift += 7) {
      part = next(blob);
      stored |= (long) (part & 0x7f) << shift;
    }
    int at = 0;
    while (blob.hasRemaining() && at < beginning.length) {
      int token = next(blob);
      int end = Math.min(beginning.length, at + length(blob, token >> 4));
      for (; at < end && blob.hasRemaining(); at++) {
        if (blob.get() != beginning[at]) {
          return false;
        }
      }
      blob.position(Math.min(blob.limit(), blob.position() + Short.BYTES));
      at += MATCH_BYTES_MIN + length(blob, token & LENGTH_MASK);
    }
    return stored == length;
  }

  private static int length(ByteBuffer blob, int first) {
    int length = first;
    for (int part = first == LENGTH_MASK ? 0xff : 0; part == 0xff; length += part) {
      part = next(blob);
    }
    return length;
  }

  private static int next(ByteBuffer blob) {
    return blob.hasRemaining() ? blob.get() & 0xff : 0;
  }
}
