package io.raftwood.redis.codec;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.StrictNumbers;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.level.Feature;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.RedisLimits;
import java.util.ArrayList;
import java.util.List;

/**
 * The fields that commands and queries share, with their bounds. Writing throws {@link
 * IllegalArgumentException}, reading {@link MalformedBytesException} when a bound is broken.
 */
final class RedisFields {
  /** The format that is written, and the only one that is read. */
  static final int FORMAT = 1;

  /** An upper bound on a payload's bytes other than names and values. */
  private static final int SPARE_BYTES = 32;

  private static final Expiry.Rule[] RULES = Expiry.Rule.values();

  private RedisFields() {}

  /** A writer with capacity for {@code bytes} of names and values, after format and tag. */
  static ByteWriter start(int tag, int bytes) {
    return new ByteWriter(bytes + SPARE_BYTES).u8(FORMAT).u8(tag);
  }

  /** The tag; the format is checked. */
  static int readTag(ByteReader reader) {
    int format = reader.u8();
    if (format != FORMAT) {
      throw new MalformedBytesException("format " + format + " is unknown");
    }
    return reader.u8();
  }

  /** The tag of {@code bytes}; 0, which is unused, if the format is unknown. */
  static int tagOf(Bytes bytes) {
    return bytes.length() < 2 || bytes.at(0) != FORMAT ? 0 : bytes.at(1);
  }

  static ByteWriter writeKey(ByteWriter writer, Bytes key) {
    require(!key.isEmpty() && key.length() <= KvLimits.KEY_BYTES_MAX, "key length");
    return writer.sized(key);
  }

  static Bytes readKey(ByteReader reader) {
    Bytes key = reader.sized();
    if (key.isEmpty() || key.length() > KvLimits.KEY_BYTES_MAX) {
      throw new MalformedBytesException("a key of " + key.length() + " bytes");
    }
    return key;
  }

  static ByteWriter writeKeys(int tag, List<Bytes> keys) {
    return writeKeys(start(tag, (int) bytes(keys)), keys);
  }

  static ByteWriter writeKeys(ByteWriter writer, List<Bytes> keys) {
    requireCount(keys.size());
    writer.varint(keys.size());
    keys.forEach(key -> writeKey(writer, key));
    return writer;
  }

  /** The encoded size of {@code arguments}, including their length prefixes. */
  static long bytes(List<Bytes> arguments) {
    return arguments.stream().mapToLong(ByteWriter::sizedLength).sum();
  }

  /** Rejects a count of 0, or of more keys or elements than a command may have. */
  static void requireCount(int count) {
    require(count > 0 && count <= RedisLimits.KEYS_MAX, "number of keys or elements");
  }

  static List<Bytes> readKeys(ByteReader reader) {
    int count = readCount(reader);
    List<Bytes> keys = new ArrayList<>(Math.min(count, reader.remaining()));
    for (int i = 0; i < count; i++) {
      keys.add(readKey(reader));
    }
    return keys;
  }

  /** How many keys or elements follow, from 1. */
  static int readCount(ByteReader reader) {
    int count = reader.count(RedisLimits.KEYS_MAX);
    if (count == 0) {
      throw new MalformedBytesException("no keys or elements");
    }
    return count;
  }

  static ByteWriter writeElement(ByteWriter writer, Bytes element) {
    require(element.length() <= KvLimits.ELEMENT_BYTES_MAX, "length of a field or member");
    return writer.sized(element);
  }

  static Bytes readElement(ByteReader reader) {
    Bytes element = reader.sized();
    if (element.length() > KvLimits.ELEMENT_BYTES_MAX) {
      throw new MalformedBytesException("a field or member of " + element.length() + " bytes");
    }
    return element;
  }

  static ByteWriter writeElements(ByteWriter writer, List<Bytes> elements) {
    requireCount(elements.size());
    writer.varint(elements.size());
    elements.forEach(element -> writeElement(writer, element));
    return writer;
  }

  static List<Bytes> readElements(ByteReader reader) {
    int count = readCount(reader);
    List<Bytes> elements = new ArrayList<>(Math.min(count, reader.remaining()));
    for (int i = 0; i < count; i++) {
      elements.add(readElement(reader));
    }
    return elements;
  }

  /** Rejects the later types, whose commands are all generic. */
  static ObjectType readType(ByteReader reader) {
    ObjectType type = readAnyType(reader);
    if (type.level() > Feature.OBJECTS.level()) {
      throw new MalformedBytesException("an object of type " + type.number());
    }
    return type;
  }

  static ObjectType readAnyType(ByteReader reader) {
    int number = reader.u8();
    return ObjectType.of(number)
        .orElseThrow(() -> new MalformedBytesException("an object of type " + number));
  }

  /** Writes the text of a decimal number. */
  static ByteWriter writeDecimal(ByteWriter writer, Bytes number) {
    require(StrictNumbers.decimal(number).isPresent(), "decimal number");
    return writer.sized(number);
  }

  static Bytes readDecimal(ByteReader reader) {
    Bytes number = reader.sized();
    if (StrictNumbers.decimal(number).isEmpty()) {
      throw new MalformedBytesException("no decimal number: " + number);
    }
    return number;
  }

  static ByteWriter writeValue(ByteWriter writer, Bytes value) {
    require(value.length() <= KvLimits.FIRST_VALUE_BYTES_MAX, "value length");
    return writer.sized(value);
  }

  static Bytes readValue(ByteReader reader) {
    Bytes value = reader.sized();
    if (value.length() > KvLimits.FIRST_VALUE_BYTES_MAX) {
      throw new MalformedBytesException("a value of " + value.length() + " bytes");
    }
    return value;
  }

  static ByteWriter writeExpiry(ByteWriter writer, Expiry expiry) {
    writer.u8(expiry.rule().ordinal());
    return expiry.isTimed() ? writer.u64(expiry.millis()) : writer;
  }

  static Expiry readExpiry(ByteReader reader) {
    Expiry.Rule rule = readOne(reader, RULES);
    try {
      return new Expiry(rule, rule.isTimed() ? reader.u64() : 0);
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("an expiry: " + e.getMessage());
    }
  }

  /** One of {@code values} by its number. */
  static <T> T readOne(ByteReader reader, T[] values) {
    return values[reader.count(values.length - 1)];
  }

  static ByteWriter writeFlag(ByteWriter writer, boolean flag) {
    return writer.u8(flag ? 1 : 0);
  }

  static boolean readFlag(ByteReader reader) {
    return reader.count(1) == 1;
  }

  static ByteWriter writeDouble(ByteWriter writer, double number) {
    require(!Double.isNaN(number), "number");
    return writer.u64(Double.doubleToLongBits(number));
  }

  static double readDouble(ByteReader reader) {
    double number = Double.longBitsToDouble(reader.u64());
    if (Double.isNaN(number)) {
      throw new MalformedBytesException("not a number");
    }
    return number;
  }

  /** Rejects a field that must not be encoded: in the log it would stop every node. */
  static void require(boolean condition, String what) {
    if (!condition) {
      throw new IllegalArgumentException(what + " is out of bounds");
    }
  }
}
