package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import java.io.BufferedInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.rocksdb.CompressionType;

/**
 * Verifies and samples one of RocksDB's blob files, for which its Java API has no method. The file
 * is a header, records and a footer; numbers are little-endian.
 */
final class BlobFile {
  static final CompressionType COMPRESSION = CompressionType.LZ4_COMPRESSION;

  private static final int MAGIC = 0x248f37;

  /** Magic number, version, column family, flags, compression, expiries; no checksum. */
  private static final int HEADER_BYTES = 30;

  /** Lengths of key and value, expiry; the checksum of these; that of key and value. */
  private static final int RECORD_HEADER_BYTES = 32;

  /** Magic number, number of records, expiries; the checksum of these. */
  private static final int FOOTER_BYTES = 32;

  private static final int BUFFER_BYTES = 64 << 10;
  private static final int KEY_BYTES_MAX = 4 << 20;

  private BlobFile() {}

  /** Reads all of {@code file}; throws if it is damaged. */
  static void verify(Path file) throws IOException {
    long left = Files.size(file) - HEADER_BYTES - FOOTER_BYTES;
    byte[] buffer = new byte[BUFFER_BYTES];
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES))) {
      require(read(in, HEADER_BYTES).equals(header()), "header");
      while (left > 0) {
        ByteBuffer record = read(in, RECORD_HEADER_BYTES);
        require(isSealed(record, 0, 24), "header of a record");
        long length = record.getLong(0) + record.getLong(8);
        CRC32C crc = new CRC32C();
        for (long done = 0; done < length; done += BUFFER_BYTES) {
          int count = (int) Math.min(BUFFER_BYTES, length - done);
          in.readFully(buffer, 0, count);
          crc.update(buffer, 0, count);
        }
        require(masked(crc) == record.getInt(28), "record");
        left -= RECORD_HEADER_BYTES + length;
      }
      require(left == 0 && isSealed(read(in, FOOTER_BYTES), 0, 28), "footer");
    }
  }

  /** A record's key, and the beginning of its compressed value. */
  record Blob(Bytes key, Bytes beginning) {}

  /** The record that covers {@code offset}, with up to {@code bytesMax} of its value. */
  static Optional<Blob> blobAt(Path file, long offset, int bytesMax) throws IOException {
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      // There is no index, but a record's header is known by its checksum.
      long last = Math.min(offset, in.length() - RECORD_HEADER_BYTES);
      for (; last >= HEADER_BYTES; last -= BUFFER_BYTES) {
        long first = Math.max(HEADER_BYTES, last - BUFFER_BYTES + 1);
        in.seek(first);
        ByteBuffer window = read(in, (int) (last - first) + RECORD_HEADER_BYTES);
        for (int at = (int) (last - first); at >= 0; at--) {
          if (isRecordHeader(window, at)) {
            in.seek(first + at + RECORD_HEADER_BYTES);
            Bytes key = Bytes.wrap(read(in, window.getInt(at)).array());
            int length = (int) Math.min(bytesMax, window.getLong(at + 8));
            return Optional.of(new Blob(key, Bytes.wrap(read(in, length).array())));
          }
        }
      }
      return Optional.empty();
    }
  }

  /** The lengths are checked too, since a value may look like a header. */
  private static boolean isRecordHeader(ByteBuffer bytes, int at) {
    long key = bytes.getLong(at);
    return key > 0 && key <= KEY_BYTES_MAX && bytes.getLong(at + 8) > 0 && isSealed(bytes, at, 24);
  }

  /** The header of all blob files of tablets. With another, RocksDB reads none of the values. */
  private static ByteBuffer header() {
    return ByteBuffer.allocate(HEADER_BYTES)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(0, MAGIC)
        .putInt(4, 1)
        .put(13, COMPRESSION.getValue());
  }

  private static ByteBuffer read(DataInput in, int length) throws IOException {
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Whether the {@code length} bytes from {@code at} are followed by their checksum. */
  private static boolean isSealed(ByteBuffer bytes, int at, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.array(), at, length);
    return masked(crc) == bytes.getInt(at + length);
  }

  /** As RocksDB stores a CRC. */
  private static int masked(CRC32C crc) {
    return Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8;
  }

  private static void require(boolean sound, String part) throws IOException {
    if (!sound) {
      throw new IOException("Corruption: damaged " + part + " in a blob file");
    }
  }
}
