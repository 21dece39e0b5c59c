package io.raftwood.storage.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The unit that is written and synced at once, under one checksum: entries or a truncation. So a
 * power cut can tear the last frame only, and behind a torn one there is no whole one.
 *
 * @param kind what it says
 * @param index {@code ENTRIES}: of the first one; {@code CUT}: of the last one that stays; {@code
 *     START}: of the next one, and all before are void
 * @param gap the bytes that were left free before it, see {@link #gap(int, int)}
 * @param body where its entries begin in the file
 * @param end where they end
 */
record Frame(Kind kind, long index, int gap, int body, int end) {
  static final int HEADER_BYTES = 24;

  /** The header of each entry: its size and its marks. */
  static final int ITEM_BYTES = 5;

  private static final int ALIGNMENT = 8;
  private static final int CHECKED_FROM = 12;

  /** What a sync writes as a whole, however few of its bytes have changed. */
  private static final int PAGE_BYTES = 4096;

  /** The gap is in the upper bits of the field that has the index. */
  private static final int INDEX_BITS = 48;

  /** The numbers are part of the format. */
  enum Kind {
    NONE,
    ENTRIES,
    CUT,
    START
  }

  /** Receives the entries of a frame. */
  @FunctionalInterface
  interface Reader {
    /** One entry: where its bytes are in the file, and what {@link StoredItem#marks} it has. */
    void entry(int offset, int size, int checksum, int marks);
  }

  /** The size of a frame that holds {@code items}. */
  static long size(List<StoredItem> items) {
    long size = HEADER_BYTES;
    for (StoredItem item : items) {
      size += ITEM_BYTES + item.bytes().length;
    }
    return size;
  }

  /** Where a frame may begin at or behind {@code position}. */
  static int aligned(int position) {
    return position + ALIGNMENT - 1 & -ALIGNMENT;
  }

  /**
   * How many bytes stay free between {@code position} and a frame of {@code size} bytes: none, or
   * the rest of the page if the frame touches one page less then.
   */
  static int gap(int position, int size) {
    int rest = nextPage(position) - position;
    int frees = pages(position % PAGE_BYTES + size) - pages(size);
    return frees > 0 ? rest : 0;
  }

  /** How many pages {@code bytes} fill, the last one perhaps in part. */
  static int pages(int bytes) {
    return (bytes + PAGE_BYTES - 1) / PAGE_BYTES;
  }

  private static int nextPage(int position) {
    return pages(position) * PAGE_BYTES;
  }

  /** The bytes of a frame, in order; those of its entries are not copied. */
  static List<ByteBuffer> pieces(
      long salt, Kind kind, long index, int gap, List<StoredItem> items) {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).putLong(0, salt);
    CRC32C crc = new CRC32C();
    crc.update(header.array(), 0, Long.BYTES);
    header.putInt(0, (int) salt).putInt(4, Math.toIntExact(size(items) - HEADER_BYTES));
    header.putInt(CHECKED_FROM, kind.ordinal());
    header.putLong(CHECKED_FROM + Integer.BYTES, (long) gap << INDEX_BITS | index);
    crc.update(header.array(), CHECKED_FROM, HEADER_BYTES - CHECKED_FROM);
    List<ByteBuffer> pieces = new ArrayList<>(List.of(header));
    for (StoredItem item : items) {
      ByteBuffer head =
          ByteBuffer.allocate(ITEM_BYTES).putInt(item.bytes().length).put((byte) item.marks());
      crc.update(head.array());
      crc.update(item.bytes());
      pieces.add(head.flip());
      pieces.add(ByteBuffer.wrap(item.bytes()));
    }
    header.putInt(8, (int) crc.getValue());
    return pieces;
  }

  /**
   * The frame behind one that ended at {@code position}, or behind the header; empty if there is no
   * whole one.
   */
  static Optional<Frame> following(ByteBuffer file, long salt, int position) {
    int page = nextPage(position);
    return read(file, salt, position)
        .filter(frame -> frame.gap == 0)
        .or(() -> read(file, salt, page).filter(frame -> frame.gap == page - position));
  }

  private static Optional<Frame> read(ByteBuffer file, long salt, int position) {
    if (position + HEADER_BYTES > file.limit() || file.getInt(position) != (int) salt) {
      return Optional.empty();
    }
    int length = file.getInt(position + 4);
    int body = position + HEADER_BYTES;
    int kind = file.getInt(position + CHECKED_FROM);
    if (length < 0
        || length > file.limit() - body
        || file.getInt(position + 8) != checksum(file, salt, position, body + length)
        || kind <= 0
        || kind >= Kind.values().length) {
      return Optional.empty();
    }
    long place = file.getLong(position + CHECKED_FROM + 4);
    long index = place & (1L << INDEX_BITS) - 1;
    int gap = (int) (place >>> INDEX_BITS);
    return Optional.of(new Frame(Kind.values()[kind], index, gap, body, body + length));
  }

  /** Where the next whole frame begins behind {@code position}; -1 if there is none. */
  static int next(ByteBuffer file, long salt, int position) {
    for (int at = aligned(position + 1); at + HEADER_BYTES <= file.limit(); at += ALIGNMENT) {
      if (file.getInt(at) == (int) salt && read(file, salt, at).isPresent()) {
        return at;
      }
    }
    return -1;
  }

  /** Hands over the entries, in order. */
  void entries(ByteBuffer file, Reader reader) {
    int at = body;
    while (at < end) {
      int size = file.getInt(at);
      int start = at + ITEM_BYTES;
      reader.entry(start, size, checksum(file, start, start + size), file.get(at + 4));
      at = start + size;
    }
  }

  /** The checksum of one entry, kept in memory only: the file has one per frame. */
  static int checksum(byte[] content) {
    return checksum(ByteBuffer.wrap(content), 0, content.length);
  }

  private static int checksum(ByteBuffer file, int from, int to) {
    CRC32C crc = new CRC32C();
    crc.update(file.duplicate().position(0).limit(to).position(from));
    return (int) crc.getValue();
  }

  private static int checksum(ByteBuffer file, long salt, int from, int to) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, salt));
    crc.update(file.duplicate().position(0).limit(to).position(from + CHECKED_FROM));
    return (int) crc.getValue();
  }
}
