package io.raftwood.storage.log;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The beginning of a segment's file, written twice: one damaged bit leaves one of the two.
 *
 * @param sequence the segment's number, +1 for each
 * @param next the log index behind the last entry when this segment was begun
 * @param salt random, and part of each frame's checksum: frames of the file's former life, and
 *     bytes that a client made look like a frame, are none
 */
record SegmentHeader(long sequence, long next, long salt) {
  /** The size of both copies together. */
  static final int BYTES = 80;

  private static final long MAGIC = 0x52575f4c4f470001L; // "RW_LOG", format 1
  private static final int COPY_BYTES = BYTES / 2;
  private static final int CHECKED_BYTES = 32;

  ByteBuffer encode() {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    for (int copy = 0; copy < BYTES; copy += COPY_BYTES) {
      bytes.putLong(MAGIC).putLong(sequence).putLong(next).putLong(salt);
      bytes.putInt(checksum(bytes, copy)).putInt(0);
    }
    return bytes.flip();
  }

  /** What {@code file} begins with; empty if that is no header, or a damaged one. */
  static Optional<SegmentHeader> decode(ByteBuffer file) {
    return decode(file, 0).or(() -> decode(file, COPY_BYTES));
  }

  private static Optional<SegmentHeader> decode(ByteBuffer file, int at) {
    if (file.limit() < at + COPY_BYTES
        || file.getLong(at) != MAGIC
        || file.getInt(at + CHECKED_BYTES) != checksum(file, at)) {
      return Optional.empty();
    }
    return Optional.of(
        new SegmentHeader(file.getLong(at + 8), file.getLong(at + 16), file.getLong(at + 24)));
  }

  private static int checksum(ByteBuffer bytes, int at) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate().limit(at + CHECKED_BYTES).position(at));
    return (int) crc.getValue();
  }
}
