package io.raftwood.storage.log;

import java.nio.ByteBuffer;
import java.util.Arrays;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;

/**
 * An entry as it stands in a file: compressed with LZ4 where a sync has fewer pages to write then.
 *
 * @param marks {@link #MARKED} or {@link #PACKED}, both or none; part of the format
 * @param bytes the content; if packed, its length (u32) and an LZ4 block
 */
record StoredItem(int marks, byte[] bytes) {
  /** {@link SegmentedLog#marked} names it. */
  static final int MARKED = 1;

  static final int PACKED = 2;

  /**
   * Larger entries are not compressed: disk throughput dominates for them, and their buffers would
   * be humongous allocations.
   */
  private static final int PACKED_BYTES_MAX = 256 << 10;

  /** An entry of at least twice this size is first test-compressed on this many bytes. */
  private static final int SAMPLE_BYTES = 8 << 10;

  // Not the instances with native code, which would be unpacked at each start.
  private static final LZ4Compressor COMPRESSOR = LZ4Factory.safeInstance().fastCompressor();
  private static final LZ4SafeDecompressor DECOMPRESSOR =
      LZ4Factory.safeInstance().safeDecompressor();

  /** The stored form of {@code item}. */
  static StoredItem of(LogItem item) {
    byte[] content = item.content();
    int marks = item.marked() ? MARKED : 0;
    if (pages(content.length) == 1 || content.length > PACKED_BYTES_MAX || isDense(content)) {
      return new StoredItem(marks, content);
    }
    byte[] packed = new byte[Integer.BYTES + COMPRESSOR.maxCompressedLength(content.length)];
    ByteBuffer.wrap(packed).putInt(content.length);
    int length =
        Integer.BYTES + COMPRESSOR.compress(content, 0, content.length, packed, Integer.BYTES);
    return pages(length) < pages(content.length)
        ? new StoredItem(marks | PACKED, Arrays.copyOf(packed, length))
        : new StoredItem(marks, content);
  }

  /**
   * Whether a large entry would not even become a quarter shorter. That is not worth what all of it
   * costs the processor: it has many pages, so their rounding is no loss.
   */
  private static boolean isDense(byte[] content) {
    if (content.length < 2 * SAMPLE_BYTES) {
      return false;
    }
    byte[] packed = new byte[COMPRESSOR.maxCompressedLength(SAMPLE_BYTES)];
    return COMPRESSOR.compress(content, 0, SAMPLE_BYTES, packed, 0) > SAMPLE_BYTES * 3 / 4;
  }

  private static int pages(int bytes) {
    return Frame.pages(Frame.HEADER_BYTES + Frame.ITEM_BYTES + bytes);
  }

  byte[] content() {
    if ((marks & PACKED) == 0) {
      return bytes;
    }
    byte[] content = new byte[ByteBuffer.wrap(bytes).getInt()];
    DECOMPRESSOR.decompress(bytes, Integer.BYTES, bytes.length - Integer.BYTES, content, 0);
    return content;
  }
}
