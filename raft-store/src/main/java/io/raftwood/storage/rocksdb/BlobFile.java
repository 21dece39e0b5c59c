package io.raftwood.storage.rocksdb;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.rocksdb.CompressionType;

/**
 * Verifies the checksums in one of RocksDB's blob files, for which its Java API has no method. The
 * file is a header, records and a footer; numbers are little-endian.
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
        require(isSealed(record, 24), "header of a record");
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
      require(left == 0 && isSealed(read(in, FOOTER_BYTES), 28), "footer");
    }
  }

  /** The header of all blob files of tablets. With another, RocksDB reads none of the values. */
  private static ByteBuffer header() {
    return ByteBuffer.allocate(HEADER_BYTES)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(0, MAGIC)
        .putInt(4, 1)
        .put(13, COMPRESSION.getValue());
  }

  private static ByteBuffer read(DataInputStream in, int length) throws IOException {
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Whether the first {@code length} bytes are followed by their checksum. */
  private static boolean isSealed(ByteBuffer bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.array(), 0, length);
    return masked(crc) == bytes.getInt(length);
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
