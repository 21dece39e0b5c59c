package io.raftwood.redis.codec;

import static io.raftwood.redis.codec.RedisFields.readKey;
import static io.raftwood.redis.codec.RedisFields.readOne;
import static io.raftwood.redis.codec.RedisFields.writeKey;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.SortedSetWrite;
import io.raftwood.redis.SortedSetWrite.AddReply;
import io.raftwood.redis.SortedSetWrite.PopReply;
import io.raftwood.redis.SortedSetWrite.Scored;
import io.raftwood.redis.SortedSetWrite.Than;
import java.util.ArrayList;
import java.util.List;

/** The part of {@link RedisWriteCodec} that is about sorted sets. */
final class SortedSetWriteCodec {
  private static final int ADD = 48;
  private static final int REMOVE_RANGE = 49;
  private static final int POP = 50;
  private static final int STORE_SELECTION = 51;
  private static final int STORE_COMBINATION = 52;

  private static final RedisWrite.When[] WHEN = RedisWrite.When.values();
  private static final Than[] THAN = Than.values();
  private static final AddReply[] ADD_REPLIES = AddReply.values();
  private static final PopReply[] POP_REPLIES = PopReply.values();
  private static final SortedSetWrite.Handler<ByteWriter> ENCODER = new Encoder();

  private SortedSetWriteCodec() {}

  /** Whether {@code tag} is that of a command that adds nothing. */
  static boolean removes(int tag) {
    return tag == REMOVE_RANGE || tag == POP;
  }

  /** Whether the first key comes first in a command of {@code tag}. */
  static boolean beginsWithKey(int tag) {
    return tag != POP;
  }

  static ByteWriter write(SortedSetWrite command) {
    return command.dispatch(ENCODER);
  }

  static SortedSetWrite read(ByteReader reader, int tag) {
    return switch (tag) {
      case ADD -> readAdd(reader);
      case REMOVE_RANGE ->
          new SortedSetWrite.RemoveRange(readKey(reader), SortedSetFields.readRange(reader));
      case POP ->
          new SortedSetWrite.Pop(
              RedisFields.readKeys(reader),
              RedisFields.readFlag(reader),
              SortedSetFields.readNumber(reader),
              readOne(reader, POP_REPLIES));
      case STORE_SELECTION ->
          new SortedSetWrite.StoreSelection(readKey(reader), SortedSetFields.readSelection(reader));
      case STORE_COMBINATION ->
          new SortedSetWrite.StoreCombination(
              readKey(reader), SortedSetFields.readCombination(reader));
      default -> throw new MalformedBytesException("tag " + tag + " is unknown");
    };
  }

  private static SortedSetWrite readAdd(ByteReader reader) {
    Bytes key = readKey(reader);
    RedisWrite.When when = readOne(reader, WHEN);
    Than than = readOne(reader, THAN);
    AddReply reply = readOne(reader, ADD_REPLIES);
    int count = RedisFields.readCount(reader);
    List<Scored> members = new ArrayList<>(Math.min(count, reader.remaining()));
    for (int i = 0; i < count; i++) {
      members.add(new Scored(RedisFields.readDouble(reader), RedisFields.readElement(reader)));
    }
    return new SortedSetWrite.Add(key, when, than, reply, members);
  }

  private static final class Encoder implements SortedSetWrite.Handler<ByteWriter> {
    private static ByteWriter start(int tag, Bytes key, int bytes) {
      return writeKey(RedisFields.start(tag, key.length() + bytes), key);
    }

    @Override
    public ByteWriter add(SortedSetWrite.Add command) {
      List<Scored> members = command.members();
      RedisFields.require(
          !members.isEmpty() && members.size() <= RedisLimits.KEYS_MAX, "number of members");
      int bytes =
          members.stream()
              .mapToInt(one -> Double.BYTES + ByteWriter.sizedLength(one.member()))
              .sum();
      ByteWriter writer =
          start(ADD, command.key(), bytes)
              .u8(command.when().ordinal())
              .u8(command.than().ordinal())
              .u8(command.reply().ordinal())
              .varint(members.size());
      for (Scored one : members) {
        RedisFields.writeElement(RedisFields.writeDouble(writer, one.score()), one.member());
      }
      return writer;
    }

    @Override
    public ByteWriter removeRange(SortedSetWrite.RemoveRange command) {
      return SortedSetFields.writeRange(start(REMOVE_RANGE, command.key(), 0), command.range());
    }

    @Override
    public ByteWriter pop(SortedSetWrite.Pop command) {
      ByteWriter writer = RedisFields.start(POP, 0);
      RedisFields.writeKeys(writer, command.keys());
      RedisFields.writeFlag(writer, command.greatest());
      return SortedSetFields.writeNumber(writer, command.count()).u8(command.reply().ordinal());
    }

    @Override
    public ByteWriter storeSelection(SortedSetWrite.StoreSelection command) {
      return SortedSetFields.writeSelection(
          start(STORE_SELECTION, command.to(), 0), command.selection());
    }

    @Override
    public ByteWriter storeCombination(SortedSetWrite.StoreCombination command) {
      return SortedSetFields.writeCombination(
          start(STORE_COMBINATION, command.to(), 0), command.combination());
    }
  }
}
