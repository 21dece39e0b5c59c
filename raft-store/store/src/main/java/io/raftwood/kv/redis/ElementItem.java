package io.raftwood.kv.redis;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordFields;

/**
 * An element of an object, with the object's metadata, as backups, exports and imports carry it;
 * specified in {@code docs/internals/formats}. An object has no item of its own, since each has an
 * element, or the counters of a stream.
 *
 * @param object the object's name
 * @param created its group's revision when it was made: tells it from others that had its name
 * @param modRevision its group's revision at the last write
 * @param expiryMillis replicated time from which on it counts as absent; 0 = never
 * @param element of a list a {@link ListIndex}; of a stream, with the value, a {@link StreamPart}
 * @param value of a set's member empty, of a sorted set's member a {@link ScoreValue}, of a filter
 *     its {@link BloomHeader} and a block
 * @param fieldExpiryMillis the expiry of a hash's field; 0 = it has none of its own
 */
public record ElementItem(
    ObjectType type,
    Bytes object,
    long created,
    long modRevision,
    long expiryMillis,
    Bytes element,
    Bytes value,
    long fieldExpiryMillis) {
  private static final int FORMAT = 1;
  private static final int WITH_FIELD_EXPIRY = 2;

  /** At the offset where a record's item has its kind. */
  private static final int KIND = 4;

  private static final int FIXED_BYTES = 48;

  /** An element without an expiry of its own. */
  public ElementItem(
      ObjectType type,
      Bytes object,
      long created,
      long modRevision,
      long expiryMillis,
      Bytes element,
      Bytes value) {
    this(type, object, created, modRevision, expiryMillis, element, value, 0);
  }

  public ElementItem withFieldExpiry(long millis) {
    return new ElementItem(
        type, object, created, modRevision, expiryMillis, element, value, millis);
  }

  public ElementItem withValue(Bytes other) {
    return new ElementItem(
        type, object, created, modRevision, expiryMillis, element, other, fieldExpiryMillis);
  }

  /** Whether it or its object has expired at {@code clockMillis}. */
  public boolean isExpiredAt(long clockMillis) {
    return expiryMillis != 0 && expiryMillis <= clockMillis
        || fieldExpiryMillis != 0 && fieldExpiryMillis <= clockMillis;
  }

  /** Whether {@code item} is an element's item rather than a record's. */
  public static boolean isOne(Bytes item) {
    return item.length() > 1 && item.at(1) == KIND;
  }

  /**
   * The item's bytes.
   *
   * @throws IllegalArgumentException when it breaks {@link KvLimits}
   */
  public Bytes encode() {
    RecordFields.require(isInBounds(), "an element of an object");
    ByteWriter writer =
        new ByteWriter(FIXED_BYTES + object.length() + element.length() + value.length())
            .u8(fieldExpiryMillis == 0 ? FORMAT : WITH_FIELD_EXPIRY)
            .u8(KIND);
    if (fieldExpiryMillis != 0) {
      writer.u64(fieldExpiryMillis);
    }
    return writer
        .u8(type.number())
        .sized(object)
        .u64(created)
        .u64(modRevision)
        .u64(expiryMillis)
        .sized(element)
        .raw(value)
        .toBytes();
  }

  /**
   * Reads an item.
   *
   * @throws MalformedBytesException when it is none within {@link KvLimits}; nothing else
   */
  public static ElementItem decode(Bytes bytes) {
    ByteReader reader = new ByteReader(bytes);
    int format = reader.u8();
    int kind = reader.u8();
    long fieldExpiry = format == WITH_FIELD_EXPIRY ? reader.u64() : 0;
    if (format != FORMAT && fieldExpiry == 0 || kind != KIND) {
      throw new MalformedBytesException("an item of format " + format + ", kind " + kind);
    }
    int type = reader.u8();
    ElementItem item =
        new ElementItem(
            ObjectType.of(type)
                .orElseThrow(() -> new MalformedBytesException("an object of type " + type)),
            reader.sized(),
            reader.u64(),
            reader.u64(),
            reader.u64(),
            reader.sized(),
            reader.rest(),
            fieldExpiry);
    if (!item.isInBounds()) {
      throw new MalformedBytesException("an element of an object, out of bounds");
    }
    return item;
  }

  /** Whether it keeps {@link KvLimits}, and has the form that its type needs. */
  public boolean isInBounds() {
    boolean named = !object.isEmpty() && object.length() <= KvLimits.KEY_BYTES_MAX;
    boolean numbered = created >= 0 && modRevision >= 0 && expiryMillis >= 0;
    boolean timed = fieldExpiryMillis == 0 || fieldExpiryMillis > 0 && type == ObjectType.HASH;
    return named && numbered && timed && element.length() <= KvLimits.ELEMENT_BYTES_MAX && fits();
  }

  private boolean fits() {
    return switch (type) {
      case HASH -> value.length() <= KvLimits.FIRST_VALUE_BYTES_MAX;
      case SET -> value.isEmpty();
      case SORTED_SET -> value.length() == Double.BYTES && isScore(value);
      case LIST -> ListIndex.isOne(element) && value.length() <= KvLimits.LIST_ELEMENT_BYTES_MAX;
      case STREAM -> isStreamPart();
      case JSON -> element.isEmpty() && value.length() <= KvLimits.FIRST_VALUE_BYTES_MAX;
      case BLOOM -> BloomHeader.isItem(element, value);
    };
  }

  private boolean isStreamPart() {
    try {
      StreamPart.decode(element, value);
      return true;
    } catch (MalformedBytesException e) {
      return false;
    }
  }

  /** Whether {@code value} is a canonical score: neither NaN nor negative zero. */
  private static boolean isScore(Bytes value) {
    double score = ScoreValue.score(value);
    return !Double.isNaN(score) && ScoreValue.of(score).equals(value);
  }
}
