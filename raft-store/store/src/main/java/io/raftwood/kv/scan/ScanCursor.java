package io.raftwood.kv.scan;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvResult;
import io.raftwood.slot.Slot;
import java.util.zip.CRC32C;

/**
 * A scan cursor: resumes after a row key, and not before a slot. Clients keep it as bytes that mean
 * nothing to them; it holds the last record's place, so it is about as long as its name.
 *
 * @param slot 0..1023; the first of the group that had the place, which may have split since
 * @param place the last record looked at there ({@link KvResult.Page#last}); empty = none
 */
public record ScanCursor(int slot, Bytes place) {
  private static final int FORMAT = 1;
  private static final int PLACE_BYTES_MAX =
      KvLimits.MEMBER_BYTES_MAX + KvLimits.TABLE_BYTES_MAX + 16;

  /** A place is the key of a row; those of keys begin with this, then the slot. */
  private static final int KEY_ROWS = 1;

  private static final int SLOT_END = 3;

  static final ScanCursor START = new ScanCursor(0, Bytes.EMPTY);

  /** Before the first key of {@code slot}. */
  public static ScanCursor atSlot(int slot) {
    return atSlot(KEY_ROWS, slot);
  }

  /** Before the first row of {@code slot} among those whose places begin with {@code keyspace}. */
  static ScanCursor atSlot(int keyspace, int slot) {
    return new ScanCursor(slot, new ByteWriter(SLOT_END).u8(keyspace).u16(slot).toBytes());
  }

  /** The place of the key {@code name}. Places are ordered by slot, then name. */
  public static Bytes placeOf(Bytes name) {
    return atSlot(Slot.of(name)).place.concat(name);
  }

  /** The name of the key at {@code place}. */
  public static Bytes nameAt(Bytes place) {
    return place.slice(SLOT_END);
  }

  /** The slot of {@code place}, which may be any bytes. */
  public static int slotOf(Bytes place) {
    return place.length() < SLOT_END
        ? 0
        : Math.min(place.at(1) << Byte.SIZE | place.at(2), Slot.COUNT - 1);
  }

  /** The slot in which a scan goes on. */
  public int firstSlot() {
    return Math.max(slot, slotOf(place));
  }

  /** As bytes, bound to the table and prefix of its scan. */
  public Bytes encode(Bytes table, Bytes prefix) {
    Bytes body = new ByteWriter(8 + place.length()).u8(FORMAT).u16(slot).raw(place).toBytes();
    return new ByteWriter(4 + body.length()).u32(checksum(body, table, prefix)).raw(body).toBytes();
  }

  /**
   * Reads a cursor.
   *
   * @throws MalformedBytesException when it was not made for this table and prefix; nothing else
   */
  public static ScanCursor decode(Bytes bytes, Bytes table, Bytes prefix) {
    ByteReader reader = new ByteReader(bytes);
    int checksum = reader.u32();
    Bytes body = reader.rest();
    ByteReader fields = new ByteReader(body);
    int format = fields.u8();
    int slot = fields.u16();
    Bytes place = fields.rest();
    if (format != FORMAT || slot >= Slot.COUNT || place.length() > PLACE_BYTES_MAX) {
      throw new MalformedBytesException("a cursor of format " + format + ", slot " + slot);
    }
    if (checksum != checksum(body, table, prefix)) {
      throw new MalformedBytesException("a cursor of another scan");
    }
    return new ScanCursor(slot, place);
  }

  private static int checksum(Bytes body, Bytes table, Bytes prefix) {
    CRC32C crc = new CRC32C();
    crc.update(body.unsafeArray());
    crc.update(new ByteWriter().sized(table).toBytes().unsafeArray());
    crc.update(prefix.unsafeArray());
    return (int) crc.getValue();
  }
}
