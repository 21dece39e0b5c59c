package io.raftwood.change;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The binary layout of a change, in memory and between nodes, specified in {@code
 * docs/internals/formats}. Numbers are at fixed offsets, so a search by name can skip them. Pure
 * functions; they read and write a buffer at given offsets and leave its own position alone.
 */
final class ChangeLayout {
  /** A change has at least so many bytes. */
  static final int HEAD_BYTES = 54;

  private static final int REVISION = 4;
  private static final int NUMBER = 12;
  private static final int TIME = 16;
  private static final int TYPE = 24;
  private static final int KIND = 25;
  private static final int VERSION = 26;
  private static final int EXPIRY = 34;
  private static final int VALUE_BYTES = 42;
  private static final int TABLE_BYTES = 46;
  private static final int NAME_BYTES = 50;

  /** The bit of the type's byte for {@link Change#more}. */
  private static final int MORE = 0x40;

  /** The kind's byte has the database above this many bits. */
  private static final int KIND_BITS = 4;

  private ChangeLayout() {}

  /** The value bytes to store: a large value is read from its record, but a message has none. */
  static int kept(ChangeKind kind, int valueBytes) {
    return valueBytes > Change.VALUE_BYTES_MAX && kind != ChangeKind.MESSAGE ? 0 : valueBytes;
  }

  /**
   * Writes a change at {@code at}.
   *
   * @param where the position before it
   */
  static void write(
      ByteBuffer out,
      int at,
      ChangePosition where,
      long timeMillis,
      ChangeType type,
      Content content) {
    ChangeTarget what = content.what;
    int valueBytes = content.valueBytes();
    out.putInt(at, content.length());
    out.putLong(at + REVISION, where.revision());
    out.putInt(at + NUMBER, where.number());
    out.putLong(at + TIME, timeMillis);
    out.put(at + TYPE, (byte) type.number());
    out.put(at + KIND, (byte) (what.database() << KIND_BITS | what.kind().number()));
    out.putLong(at + VERSION, content.version);
    out.putLong(at + EXPIRY, content.expiryMillis);
    out.putInt(at + VALUE_BYTES, valueBytes);
    out.putInt(at + TABLE_BYTES, what.table().length());
    out.putInt(at + NAME_BYTES, what.name().length());
    int end = put(out, put(out, at + HEAD_BYTES, what.table()), what.name());
    out.put(end, content.row.unsafeArray(), content.valueAt, kept(what.kind(), valueBytes));
  }

  /** A change as a state machine reports it: see {@link ChangeSink#put}. */
  record Content(ChangeTarget what, long version, long expiryMillis, Bytes row, int valueAt) {
    int valueBytes() {
      return row.length() - valueAt;
    }

    /** How many bytes {@link #write} needs. */
    int length() {
      return HEAD_BYTES
          + what.table().length()
          + what.name().length()
          + kept(what.kind(), valueBytes());
    }
  }

  private static int put(ByteBuffer out, int at, Bytes bytes) {
    out.put(at, bytes.unsafeArray());
    return at + bytes.length();
  }

  static int length(ByteBuffer in, int at) {
    return in.getInt(at);
  }

  /**
   * Like {@link #length}, but validates a change from another node.
   *
   * @throws MalformedBytesException when it is not a valid change
   */
  static int checkedLength(ByteBuffer in, int at) {
    int left = in.capacity() - at;
    if (left < HEAD_BYTES || length(in, at) < HEAD_BYTES || length(in, at) > left) {
      throw new MalformedBytesException("a change does not end where it should");
    }
    int table = in.getInt(at + TABLE_BYTES);
    int name = in.getInt(at + NAME_BYTES);
    int value = in.getInt(at + VALUE_BYTES);
    boolean positive = table >= 0 && name >= 0 && value >= 0;
    if (!isKnown(in, at)
        || !positive
        || in.getLong(at + REVISION) < 0
        || in.getInt(at + NUMBER) < 0
        || HEAD_BYTES + (long) table + name + kept(kind(in, at), value) != length(in, at)) {
      throw new MalformedBytesException("not a change that this version knows");
    }
    return length(in, at);
  }

  private static boolean isKnown(ByteBuffer in, int at) {
    if (!ChangeKind.isKnown(kindNumber(in, at)) || !ChangeType.isKnown(type(in, at))) {
      return false;
    }
    if (kind(in, at).isEvent() && database(in, at) != 0) {
      return false;
    }
    long version = in.getLong(at + VERSION);
    return switch (kind(in, at)) {
      case OBJECT -> KeyEvent.isKnown(in.getInt(at + TABLE_BYTES), version);
      case MESSAGE -> Message.isKnown(version) && ChangeType.of(type(in, at)).isPut();
      default -> true;
    };
  }

  /** The position before the change. */
  static ChangePosition place(ByteBuffer in, int at) {
    return new ChangePosition(in.getLong(at + REVISION), in.getInt(at + NUMBER));
  }

  static long timeMillis(ByteBuffer in, int at) {
    return in.getLong(at + TIME);
  }

  private static byte type(ByteBuffer in, int at) {
    return (byte) (in.get(at + TYPE) & ~MORE);
  }

  static boolean more(ByteBuffer in, int at) {
    return (in.get(at + TYPE) & MORE) != 0;
  }

  static void setMore(ByteBuffer out, int at, boolean more) {
    out.put(at + TYPE, (byte) (type(out, at) | (more ? MORE : 0)));
  }

  static ChangeKind kind(ByteBuffer in, int at) {
    return ChangeKind.of(kindNumber(in, at));
  }

  private static int kindNumber(ByteBuffer in, int at) {
    return in.get(at + KIND) & ((1 << KIND_BITS) - 1);
  }

  static int database(ByteBuffer in, int at) {
    return Byte.toUnsignedInt(in.get(at + KIND)) >> KIND_BITS;
  }

  /** The event name of a change of the kind {@link ChangeKind#OBJECT}. */
  static EventName eventName(ByteBuffer in, int at) {
    return KeyEvent.nameOf(in.getLong(at + VERSION));
  }

  static Bytes table(ByteBuffer in, int at) {
    return slice(in, at + HEAD_BYTES, in.getInt(at + TABLE_BYTES));
  }

  static Bytes name(ByteBuffer in, int at) {
    return slice(in, at + HEAD_BYTES + in.getInt(at + TABLE_BYTES), in.getInt(at + NAME_BYTES));
  }

  static Change read(ByteBuffer in, int at) {
    ChangeType type = ChangeType.of(type(in, at));
    ChangeKind kind = kind(in, at);
    int valueBytes = in.getInt(at + VALUE_BYTES);
    return new Change(
        type,
        kind,
        table(in, at),
        name(in, at),
        in.getLong(at + VERSION),
        type.isPut() && hasValue(in, at, kind, valueBytes)
            ? Optional.of(slice(in, at + length(in, at) - valueBytes, valueBytes))
            : Optional.empty(),
        valueBytes,
        in.getLong(at + EXPIRY),
        timeMillis(in, at),
        place(in, at).following(),
        more(in, at));
  }

  private static boolean hasValue(ByteBuffer in, int at, ChangeKind kind, int valueBytes) {
    if (kind.isEvent()) {
      return kind == ChangeKind.MESSAGE;
    }
    return kind != ChangeKind.SET_MEMBER
        && in.getInt(at + NAME_BYTES) > 0
        && valueBytes <= Change.VALUE_BYTES_MAX;
  }

  private static Bytes slice(ByteBuffer in, int at, int length) {
    if (length == 0) {
      return Bytes.EMPTY;
    }
    byte[] bytes = new byte[length];
    in.get(at, bytes);
    return Bytes.wrap(bytes);
  }
}
