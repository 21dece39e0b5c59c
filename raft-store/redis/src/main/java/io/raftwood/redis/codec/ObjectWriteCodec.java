package io.raftwood.redis.codec;

import static io.raftwood.redis.codec.RedisFields.readElement;
import static io.raftwood.redis.codec.RedisFields.readElements;
import static io.raftwood.redis.codec.RedisFields.readKey;
import static io.raftwood.redis.codec.RedisFields.writeElement;
import static io.raftwood.redis.codec.RedisFields.writeElements;
import static io.raftwood.redis.codec.RedisFields.writeKey;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.ObjectWrite.FieldReply;
import io.raftwood.redis.RedisWrite.Pair;
import io.raftwood.redis.SetOperation;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of {@link RedisWriteCodec} that is about {@link ObjectWrite}. The first key comes first.
 */
final class ObjectWriteCodec {
  /** The first tag of commands on objects. */
  static final int TAGS_FROM = 16;

  /** The exclusive end of this class's tags. */
  static final int TAGS_TO = 48;

  private static final int SET_FIELDS = 16;
  private static final int INCREMENT_FIELD = 17;
  private static final int INCREMENT_FIELD_DECIMAL = 18;
  private static final int REMOVE_ELEMENTS = 19;
  private static final int ADD_MEMBERS = 32;
  private static final int POP_MEMBERS = 33;
  private static final int MOVE_MEMBER = 34;
  private static final int STORE_SET = 35;

  private static final FieldReply[] REPLIES = FieldReply.values();
  private static final SetOperation[] OPERATIONS = SetOperation.values();
  private static final ObjectWrite.Handler<ByteWriter> ENCODER = new Encoder();

  private ObjectWriteCodec() {}

  static ByteWriter write(ObjectWrite command) {
    return command.dispatch(ENCODER);
  }

  /** Whether a command of {@code tag} adds nothing. */
  static boolean removes(int tag) {
    return tag == REMOVE_ELEMENTS || tag == POP_MEMBERS;
  }

  static ObjectWrite read(ByteReader reader, int tag) {
    Bytes key = readKey(reader);
    return switch (tag) {
      case SET_FIELDS ->
          new ObjectWrite.SetFields(key, readFields(reader), RedisFields.readOne(reader, REPLIES));
      case INCREMENT_FIELD ->
          new ObjectWrite.IncrementField(key, readElement(reader), reader.u64());
      case INCREMENT_FIELD_DECIMAL ->
          new ObjectWrite.IncrementFieldDecimal(
              key, readElement(reader), RedisFields.readDecimal(reader));
      case REMOVE_ELEMENTS ->
          new ObjectWrite.RemoveElements(RedisFields.readType(reader), key, readElements(reader));
      case ADD_MEMBERS -> new ObjectWrite.AddMembers(key, readElements(reader));
      case POP_MEMBERS -> new ObjectWrite.PopMembers(key, readCount(reader), reader.u64());
      case MOVE_MEMBER -> new ObjectWrite.MoveMember(key, readKey(reader), readElement(reader));
      case STORE_SET ->
          new ObjectWrite.StoreSet(
              key, RedisFields.readOne(reader, OPERATIONS), RedisFields.readKeys(reader));
      default -> throw new MalformedBytesException("tag " + tag + " is unknown");
    };
  }

  private static long readCount(ByteReader reader) {
    long count = reader.u64();
    if (count < ObjectWrite.PopMembers.ONE) {
      throw new MalformedBytesException(count + " members");
    }
    return count;
  }

  private static List<Pair> readFields(ByteReader reader) {
    int count = RedisFields.readCount(reader);
    List<Pair> fields = new ArrayList<>(Math.min(count, reader.remaining()));
    for (int i = 0; i < count; i++) {
      fields.add(new Pair(readElement(reader), RedisFields.readValue(reader)));
    }
    return fields;
  }

  private static final class Encoder implements ObjectWrite.Handler<ByteWriter> {
    private static ByteWriter start(int tag, Bytes key, long bytes) {
      return writeKey(RedisFields.start(tag, (int) (key.length() + bytes)), key);
    }

    @Override
    public ByteWriter setFields(ObjectWrite.SetFields command) {
      List<Pair> fields = command.fields();
      RedisFields.requireCount(fields.size());
      long bytes =
          fields.stream()
              .mapToLong(
                  pair -> ByteWriter.sizedLength(pair.key()) + ByteWriter.sizedLength(pair.value()))
              .sum();
      ByteWriter writer = start(SET_FIELDS, command.key(), bytes).varint(fields.size());
      fields.forEach(
          pair -> RedisFields.writeValue(writeElement(writer, pair.key()), pair.value()));
      return writer.u8(command.reply().ordinal());
    }

    @Override
    public ByteWriter incrementField(ObjectWrite.IncrementField command) {
      ByteWriter writer = start(INCREMENT_FIELD, command.key(), command.field().length());
      return writeElement(writer, command.field()).u64(command.delta());
    }

    @Override
    public ByteWriter incrementFieldDecimal(ObjectWrite.IncrementFieldDecimal command) {
      int bytes = command.field().length() + command.delta().length();
      ByteWriter writer = start(INCREMENT_FIELD_DECIMAL, command.key(), bytes);
      return RedisFields.writeDecimal(writeElement(writer, command.field()), command.delta());
    }

    @Override
    public ByteWriter removeElements(ObjectWrite.RemoveElements command) {
      long bytes = RedisFields.bytes(command.elements());
      ByteWriter writer = start(REMOVE_ELEMENTS, command.key(), bytes);
      return writeElements(writer.u8(command.type().number()), command.elements());
    }

    @Override
    public ByteWriter addMembers(ObjectWrite.AddMembers command) {
      long bytes = RedisFields.bytes(command.members());
      return writeElements(start(ADD_MEMBERS, command.key(), bytes), command.members());
    }

    @Override
    public ByteWriter popMembers(ObjectWrite.PopMembers command) {
      RedisFields.require(command.count() >= ObjectWrite.PopMembers.ONE, "number of members");
      return start(POP_MEMBERS, command.key(), 0).u64(command.count()).u64(command.seed());
    }

    @Override
    public ByteWriter moveMember(ObjectWrite.MoveMember command) {
      int bytes = command.to().length() + command.member().length();
      ByteWriter writer = start(MOVE_MEMBER, command.from(), bytes);
      return writeElement(writeKey(writer, command.to()), command.member());
    }

    @Override
    public ByteWriter storeSet(ObjectWrite.StoreSet command) {
      ByteWriter writer = start(STORE_SET, command.to(), RedisFields.bytes(command.sets()));
      return RedisFields.writeKeys(writer.u8(command.operation().ordinal()), command.sets());
    }
  }
}
