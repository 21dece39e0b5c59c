package io.raftwood.kv.row;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import net.jpountz.xxhash.XXHash64;
import net.jpountz.xxhash.XXHashFactory;

/**
 * The row keys of objects: a head by slot and name, and apart from it the elements, behind the
 * object's number, in the order of their places. Pure functions.
 */
public final class ObjectKeys {
  /** Number of the object that was made last. */
  public static final Bytes LAST_NUMBER = Bytes.of(Keyspace.OBJECT.tag(), 0);

  /** The exclusive upper bound of an element's place. */
  public static final long PLACES = 1L << 48;

  /** The kind of the rows that hold the elements. */
  public static final int ELEMENTS = 0;

  /** The value in the expiry index for a hash that has no expiry of its own. */
  public static final Bytes ONLY_FIELDS_EXPIRE = Bytes.of(1);

  private static final int HEAD = 1;
  private static final int DROPPED = 2;

  private static final int NAME_AT = 2 + Short.BYTES;
  private static final int PLACE_AT = 2 + Long.BYTES;
  private static final int PLACE_BYTES = 6;
  private static final XXHash64 HASH = XXHashFactory.safeInstance().hash64();

  private ObjectKeys() {}

  public static Bytes head(Bytes name) {
    return head(Slot.of(name), name.length()).raw(name).toBytes();
  }

  private static ByteWriter head(int slot, int moreBytes) {
    return new ByteWriter(NAME_AT + moreBytes).u8(Keyspace.OBJECT.tag()).u8(HEAD).u16(slot);
  }

  /** Whether {@code key}, of any row, is that of a head. */
  public static boolean isHead(Bytes key) {
    return key.length() > NAME_AT && key.at(0) == Keyspace.OBJECT.tag() && key.at(1) == HEAD;
  }

  public static Bytes name(Bytes head) {
    return head.slice(NAME_AT);
  }

  /** The heads of all objects in {@code slots}. */
  public static KeyRange heads(SlotRange slots) {
    return KeyRange.of(head(slots.from(), 0).toBytes(), head(slots.to(), 0).toBytes());
  }

  /** The heads in {@code slot} whose names begin with {@code prefix}. */
  public static KeyRange heads(int slot, Bytes prefix) {
    return KeyRange.prefix(head(slot, prefix.length()).raw(prefix).toBytes());
  }

  /** The key of the row that schedules an object's elements for purging. */
  public static Bytes dropped(long number) {
    return new ByteWriter(PLACE_AT).u8(Keyspace.OBJECT.tag()).u8(DROPPED).u64(number).toBytes();
  }

  /** Like {@link #dropped(long)}, for only the rows that begin at the key {@code from}. */
  public static Bytes dropped(long number, Bytes from) {
    return dropped(number).concat(from.slice(1 + Long.BYTES));
  }

  /** All rows of {@link #dropped}. */
  public static KeyRange dropped() {
    return KeyRange.prefix(Bytes.of(Keyspace.OBJECT.tag(), DROPPED));
  }

  /** The object's number in a key of {@link #dropped}. */
  public static long number(Bytes dropped) {
    return new ByteReader(dropped.slice(2)).u64();
  }

  /** All rows of an object but its head, whatever they are for. */
  public static KeyRange rows(long number) {
    return KeyRange.prefix(start(number, 0).toBytes());
  }

  /** The {@link #rows} of all objects from {@code number} on. */
  public static KeyRange rowsFrom(long number) {
    return new KeyRange(start(number, 0).toBytes(), Keyspace.ELEMENT.range().to());
  }

  /** The key of one of those rows, for the object {@code number}. */
  public static Bytes renumbered(Bytes key, long number) {
    return start(number, key.length()).raw(key.slice(1 + Long.BYTES)).toBytes();
  }

  /** Before rows that have an object's elements in another order; {@code order} from 1. */
  public static Bytes order(long number, int order) {
    return start(number, 1).u8(order).toBytes();
  }

  /** The key of a row of a list or stream. */
  public static Bytes row(long number, int kind, Bytes suffix) {
    return start(number, 1 + suffix.length()).u8(kind).raw(suffix).toBytes();
  }

  /** What follows the kind in such a key. */
  public static Bytes suffixOf(Bytes key) {
    return key.slice(PLACE_AT);
  }

  /** The key of a list's element. */
  public static Bytes position(long number, long position) {
    return start(number, 1 + Long.BYTES).u8(ELEMENTS).u64(position).toBytes();
  }

  private static ByteWriter start(long number, int moreBytes) {
    return new ByteWriter(1 + Long.BYTES + moreBytes).u8(Keyspace.ELEMENT.tag()).u64(number);
  }

  /**
   * An element's hash position in its object, 0..2^48 - 1. The order is opaque to clients, so a
   * number suffices as a scan cursor, and a random number finds a random element.
   */
  public static long place(Bytes element) {
    return hash(element, 0) >>> Short.SIZE;
  }

  /** XXH64, which is the same on every machine. */
  public static long hash(Bytes bytes, long seed) {
    return HASH.hash(bytes.unsafeArray(), 0, bytes.length(), seed);
  }

  /** The key of an element's row. */
  public static Bytes element(long number, Bytes element) {
    return place(number, place(element), element.length()).raw(element).toBytes();
  }

  private static ByteWriter place(long number, long place, int moreBytes) {
    return start(number, 1 + PLACE_BYTES + moreBytes)
        .u8(ELEMENTS)
        .u16((int) (place >>> Integer.SIZE))
        .u32((int) place);
  }

  /** The elements from {@code place} on, at most {@link #PLACES}. */
  public static KeyRange elements(long number, long place) {
    Bytes end = start(number, 1).u8(ELEMENTS + 1).toBytes();
    return KeyRange.of(place == PLACES ? end : place(number, place, 0).toBytes(), end);
  }

  /** Whether a key of {@link #rows} is that of an element. */
  public static boolean isElement(Bytes key) {
    return key.at(PLACE_AT - 1) == ELEMENTS;
  }

  /** The length of {@link #suffixOf} for a sequence, and else of {@link #elementOf}. */
  public static int nameLength(Bytes key, boolean ofSequence) {
    return key.length() - PLACE_AT - (ofSequence ? 0 : PLACE_BYTES);
  }

  /** The place in the key of an element's row. */
  public static long placeOf(Bytes key) {
    ByteReader reader = new ByteReader(key).skip(PLACE_AT);
    return (long) reader.u16() << Integer.SIZE | Integer.toUnsignedLong(reader.u32());
  }

  /** The element's name in the key of its row. */
  public static Bytes elementOf(Bytes key) {
    return key.slice(PLACE_AT + PLACE_BYTES);
  }
}
