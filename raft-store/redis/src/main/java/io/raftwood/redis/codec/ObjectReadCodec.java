package io.raftwood.redis.codec;

import static io.raftwood.redis.codec.RedisFields.readElement;
import static io.raftwood.redis.codec.RedisFields.readElements;
import static io.raftwood.redis.codec.RedisFields.readFlag;
import static io.raftwood.redis.codec.RedisFields.readKey;
import static io.raftwood.redis.codec.RedisFields.readType;
import static io.raftwood.redis.codec.RedisFields.writeFlag;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.ObjectRead.Part;
import io.raftwood.redis.SetOperation;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import java.util.Optional;

/** The part of {@link RedisReadCodec} that is about {@link ObjectRead}. */
final class ObjectReadCodec {
  /** The exclusive end of this class's tags. */
  static final int TAGS_TO = 48;

  private static final int GET_FIELDS = 16;
  private static final int FIELD_LENGTH = 17;
  private static final int HAS_ELEMENTS = 18;
  private static final int COUNT_ELEMENTS = 19;
  private static final int LIST_ELEMENTS = 20;
  private static final int CHOOSE_ELEMENTS = 21;
  private static final int SCAN_ELEMENTS = 22;
  private static final int LIST_NAMES = 23;
  private static final int COUNT_NAMES = 24;
  private static final int PICK_NAME = 25;
  private static final int COMBINE_SETS = 32;
  private static final int COUNT_COMMON = 33;

  private static final Part[] PARTS = Part.values();
  private static final SetOperation[] OPERATIONS = SetOperation.values();
  private static final ObjectRead.Handler<ByteWriter> ENCODER = new Encoder();

  private ObjectReadCodec() {}

  static ByteWriter write(ObjectRead query) {
    return query.dispatch(ENCODER);
  }

  static ObjectRead read(ByteReader reader, int tag) {
    return switch (tag) {
      case LIST_NAMES -> readNames(reader);
      case COUNT_NAMES -> new ObjectRead.CountNames();
      case PICK_NAME -> new ObjectRead.PickName(reader.u64());
      case COMBINE_SETS ->
          new ObjectRead.CombineSets(
              RedisFields.readOne(reader, OPERATIONS), RedisFields.readKeys(reader));
      case COUNT_COMMON ->
          new ObjectRead.CountCommon(RedisFields.readKeys(reader), least(0, reader.u64()));
      default -> readOfOne(reader, tag, readKey(reader));
    };
  }

  private static ObjectRead readOfOne(ByteReader reader, int tag, Bytes key) {
    switch (tag) {
      case GET_FIELDS:
        return new ObjectRead.GetFields(key, readElements(reader), readFlag(reader));
      case FIELD_LENGTH:
        return new ObjectRead.FieldLength(key, readElement(reader));
      case HAS_ELEMENTS:
        ObjectType type = readType(reader);
        return new ObjectRead.HasElements(type, key, readElements(reader), readFlag(reader));
      case COUNT_ELEMENTS:
        return new ObjectRead.CountElements(readType(reader), key);
      case LIST_ELEMENTS:
        return new ObjectRead.ListElements(
            readType(reader), key, RedisFields.readOne(reader, PARTS));
      case CHOOSE_ELEMENTS:
        return new ObjectRead.ChooseElements(
            readType(reader),
            key,
            readFlag(reader) ? Optional.of(reader.u64()) : Optional.empty(),
            readFlag(reader),
            reader.u64());
      case SCAN_ELEMENTS:
        return new ObjectRead.ScanElements(
            readType(reader), key, readPlace(reader), reader.sized(), least(1, reader.u64()));
      default:
        throw new MalformedBytesException("tag " + tag + " is unknown");
    }
  }

  private static long least(long least, long number) {
    if (number < least) {
      throw new MalformedBytesException(number + " is less than " + least);
    }
    return number;
  }

  private static long readPlace(ByteReader reader) {
    long place = reader.u64();
    if (place < 0 || place >= ObjectRead.ScanElements.PLACES) {
      throw new MalformedBytesException("no place: " + place);
    }
    return place;
  }

  private static ObjectRead readNames(ByteReader reader) {
    int from = reader.u16();
    int to = reader.u16();
    if (to < from || to > Slot.COUNT) {
      throw new MalformedBytesException("slots " + from + ".." + to);
    }
    Bytes after = reader.sized();
    Optional<ObjectType> type =
        readFlag(reader) ? Optional.of(RedisFields.readAnyType(reader)) : Optional.empty();
    int limit = reader.count(KvLimits.PAGE_RECORDS_MAX);
    return new ObjectRead.ListNames(new SlotRange(from, to), after, type, (int) least(1, limit));
  }

  private static final class Encoder implements ObjectRead.Handler<ByteWriter> {
    private static ByteWriter start(int tag, Bytes key, long bytes) {
      return RedisFields.writeKey(RedisFields.start(tag, (int) (key.length() + bytes)), key);
    }

    private static ByteWriter start(int tag, ObjectType type, Bytes key, long bytes) {
      return start(tag, key, bytes).u8(type.number());
    }

    @Override
    public ByteWriter getFields(ObjectRead.GetFields query) {
      ByteWriter writer = start(GET_FIELDS, query.key(), RedisFields.bytes(query.fields()));
      return writeFlag(RedisFields.writeElements(writer, query.fields()), query.together());
    }

    @Override
    public ByteWriter hasElements(ObjectRead.HasElements query) {
      long bytes = RedisFields.bytes(query.elements());
      ByteWriter writer = start(HAS_ELEMENTS, query.type(), query.key(), bytes);
      return writeFlag(RedisFields.writeElements(writer, query.elements()), query.together());
    }

    @Override
    public ByteWriter countElements(ObjectRead.CountElements query) {
      return start(COUNT_ELEMENTS, query.type(), query.key(), 0);
    }

    @Override
    public ByteWriter fieldLength(ObjectRead.FieldLength query) {
      ByteWriter writer = start(FIELD_LENGTH, query.key(), query.field().length());
      return RedisFields.writeElement(writer, query.field());
    }

    @Override
    public ByteWriter listElements(ObjectRead.ListElements query) {
      return start(LIST_ELEMENTS, query.type(), query.key(), 0).u8(query.part().ordinal());
    }

    @Override
    public ByteWriter chooseElements(ObjectRead.ChooseElements query) {
      ByteWriter writer = start(CHOOSE_ELEMENTS, query.type(), query.key(), 0);
      writeFlag(writer, query.count().isPresent());
      query.count().ifPresent(writer::u64);
      return writeFlag(writer, query.withValues()).u64(query.seed());
    }

    @Override
    public ByteWriter scanElements(ObjectRead.ScanElements query) {
      RedisFields.require(
          query.place() >= 0 && query.place() < ObjectRead.ScanElements.PLACES, "place");
      RedisFields.require(query.count() > 0, "number of elements");
      return start(SCAN_ELEMENTS, query.type(), query.key(), query.pattern().length())
          .u64(query.place())
          .sized(query.pattern())
          .u64(query.count());
    }

    @Override
    public ByteWriter combineSets(ObjectRead.CombineSets query) {
      ByteWriter writer = RedisFields.start(COMBINE_SETS, (int) RedisFields.bytes(query.keys()));
      return RedisFields.writeKeys(writer.u8(query.operation().ordinal()), query.keys());
    }

    @Override
    public ByteWriter countCommon(ObjectRead.CountCommon query) {
      RedisFields.require(query.limit() >= 0, "limit");
      ByteWriter writer = RedisFields.start(COUNT_COMMON, (int) RedisFields.bytes(query.keys()));
      return RedisFields.writeKeys(writer, query.keys()).u64(query.limit());
    }

    @Override
    public ByteWriter listNames(ObjectRead.ListNames query) {
      RedisFields.require(
          query.limit() > 0 && query.limit() <= KvLimits.PAGE_RECORDS_MAX, "number of names");
      ByteWriter writer =
          RedisFields.start(LIST_NAMES, query.after().length())
              .u16(query.slots().from())
              .u16(query.slots().to())
              .sized(query.after());
      writeFlag(writer, query.type().isPresent());
      query.type().ifPresent(type -> writer.u8(type.number()));
      return writer.varint(query.limit());
    }

    @Override
    public ByteWriter countNames(ObjectRead.CountNames query) {
      return RedisFields.start(COUNT_NAMES, 0);
    }

    @Override
    public ByteWriter pickName(ObjectRead.PickName query) {
      return RedisFields.start(PICK_NAME, Long.BYTES).u64(query.seed());
    }
  }
}
