package io.raftwood.redis.codec;

import static io.raftwood.redis.codec.RedisFields.readFlag;
import static io.raftwood.redis.codec.RedisFields.readKey;
import static io.raftwood.redis.codec.RedisFields.readOne;
import static io.raftwood.redis.codec.RedisFields.readValue;
import static io.raftwood.redis.codec.RedisFields.writeFlag;
import static io.raftwood.redis.codec.RedisFields.writeKey;
import static io.raftwood.redis.codec.RedisFields.writeKeys;
import static io.raftwood.redis.codec.RedisFields.writeValue;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.RedisWrite.ExpireWhen;
import io.raftwood.redis.RedisWrite.Pair;
import io.raftwood.redis.RedisWrite.SetReply;
import io.raftwood.redis.RedisWrite.When;
import io.raftwood.redis.SortedSetWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Command payloads of family {@link Family#REDIS}, format 1, byte by byte in {@code
 * docs/internals/formats}. Pure functions; thread-safe. Tags are never reused.
 */
public final class RedisWriteCodec {
  private static final int SET = 1;
  private static final int SET_MANY = 2;
  private static final int GET_AND_DELETE = 3;
  private static final int GET_AND_EXPIRE = 4;
  private static final int APPEND = 5;
  private static final int SET_RANGE = 6;
  private static final int INCREMENT = 7;
  private static final int INCREMENT_DECIMAL = 8;
  private static final int DELETE = 9;
  private static final int EXPIRE = 10;
  private static final int PERSIST = 11;
  private static final int RENAME = 12;
  private static final int COPY = 13;
  private static final int FLUSH = 14;

  private static final When[] WHEN = When.values();
  private static final SetReply[] REPLIES = SetReply.values();
  private static final ExpireWhen[] EXPIRE_WHEN = ExpireWhen.values();
  private static final RedisWrite.Handler<ByteWriter> ENCODER = new Encoder();

  private RedisWriteCodec() {}

  /**
   * Encodes a command.
   *
   * @throws IllegalArgumentException when it breaks {@link RedisLimits} or {@link KvLimits}: it
   *     must not enter the log, where it would stop every node
   */
  public static Bytes encode(RedisWrite command) {
    return command.dispatch(ENCODER).toBytes();
  }

  /**
   * Decodes a command out of the log.
   *
   * @throws CorruptEntryException when {@code bytes} are no such command; nothing else is thrown
   */
  public static RedisWrite decode(Bytes bytes) {
    try {
      ByteReader reader = new ByteReader(bytes);
      RedisWrite command = read(reader, RedisFields.readTag(reader));
      reader.expectEnd();
      return command;
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("redis command: " + e.getMessage(), e);
    }
  }

  /** Whether {@code bytes} are a command that adds nothing, as far as its tag says. */
  public static boolean removes(Bytes bytes) {
    int tag = RedisFields.tagOf(bytes);
    return tag == DELETE
        || tag == FLUSH
        || tag == GET_AND_DELETE
        || ObjectWriteCodec.removes(tag)
        || SortedSetWriteCodec.removes(tag);
  }

  /** Whether {@code bytes} are about the elements of an object. */
  public static boolean isOfObjects(Bytes bytes) {
    return RedisFields.tagOf(bytes) >= ObjectWriteCodec.TAGS_FROM;
  }

  /** The first key of {@code bytes}, if it directly follows the tag. */
  public static Optional<Bytes> firstKey(Bytes bytes) {
    int tag = RedisFields.tagOf(bytes);
    if (tag == 0
        || tag == SET_MANY
        || tag == DELETE
        || tag == FLUSH
        || !SortedSetWriteCodec.beginsWithKey(tag)) {
      return Optional.empty();
    }
    try {
      ByteReader reader = new ByteReader(bytes);
      reader.u16();
      return Optional.of(readKey(reader));
    } catch (MalformedBytesException e) {
      return Optional.empty();
    }
  }

  private static RedisWrite read(ByteReader reader, int tag) {
    switch (tag) {
      case SET_MANY:
        return new RedisWrite.SetMany(readPairs(reader), readFlag(reader));
      case DELETE:
      case FLUSH:
        return new RedisWrite.Delete(RedisFields.readKeys(reader), tag == FLUSH);
      case RENAME:
        return new RedisWrite.Rename(readKey(reader), readKey(reader), readFlag(reader));
      case COPY:
        return new RedisWrite.Copy(readKey(reader), readKey(reader), readFlag(reader));
      default:
        if (tag >= ObjectWriteCodec.TAGS_TO) {
          return SortedSetWriteCodec.read(reader, tag);
        }
        return tag >= ObjectWriteCodec.TAGS_FROM
            ? ObjectWriteCodec.read(reader, tag)
            : readOfOne(reader, tag, readKey(reader));
    }
  }

  private static RedisWrite readOfOne(ByteReader reader, int tag, Bytes key) {
    return isExpiring(tag) ? readExpiring(reader, tag, key) : readChange(reader, tag, key);
  }

  private static boolean isExpiring(int tag) {
    return tag == SET || tag == GET_AND_EXPIRE || tag == EXPIRE || tag == PERSIST;
  }

  private static RedisWrite readExpiring(ByteReader reader, int tag, Bytes key) {
    if (tag == PERSIST) {
      return new RedisWrite.Persist(key);
    }
    Expiry expiry = RedisFields.readExpiry(reader);
    if (tag == GET_AND_EXPIRE) {
      return new RedisWrite.GetAndExpire(key, expiry);
    }
    if (tag == EXPIRE) {
      return new RedisWrite.Expire(key, expiry, readOne(reader, EXPIRE_WHEN));
    }
    When when = readOne(reader, WHEN);
    SetReply reply = readOne(reader, REPLIES);
    return new RedisWrite.Set(key, readValue(reader), expiry, when, reply);
  }

  private static RedisWrite readChange(ByteReader reader, int tag, Bytes key) {
    switch (tag) {
      case GET_AND_DELETE:
        return new RedisWrite.GetAndDelete(key);
      case APPEND:
        return new RedisWrite.Append(key, readValue(reader));
      case SET_RANGE:
        int offset = reader.count(KvLimits.FIRST_VALUE_BYTES_MAX);
        return new RedisWrite.SetRange(key, offset, readPart(reader, offset));
      case INCREMENT:
        return new RedisWrite.Increment(key, reader.u64());
      case INCREMENT_DECIMAL:
        return new RedisWrite.IncrementDecimal(key, RedisFields.readDecimal(reader));
      default:
        throw new MalformedBytesException("tag " + tag + " is unknown");
    }
  }

  private static List<Pair> readPairs(ByteReader reader) {
    int count = RedisFields.readCount(reader);
    List<Pair> pairs = new ArrayList<>(Math.min(count, reader.remaining()));
    for (int i = 0; i < count; i++) {
      pairs.add(new Pair(readKey(reader), readValue(reader)));
    }
    return pairs;
  }

  private static Bytes readPart(ByteReader reader, int offset) {
    Bytes part = readValue(reader);
    if (part.length() > KvLimits.FIRST_VALUE_BYTES_MAX - offset) {
      throw new MalformedBytesException(part.length() + " bytes at " + offset);
    }
    return part;
  }

  private static final class Encoder implements RedisWrite.Handler<ByteWriter> {
    private static ByteWriter start(int tag, Bytes key, int bytes) {
      return writeKey(RedisFields.start(tag, key.length() + bytes), key);
    }

    @Override
    public ByteWriter set(RedisWrite.Set command) {
      ByteWriter writer = start(SET, command.key(), command.value().length());
      RedisFields.writeExpiry(writer, command.expiry())
          .u8(command.when().ordinal())
          .u8(command.reply().ordinal());
      return writeValue(writer, command.value());
    }

    @Override
    public ByteWriter setMany(RedisWrite.SetMany command) {
      List<Pair> pairs = command.pairs();
      RedisFields.requireCount(pairs.size());
      int bytes =
          pairs.stream()
              .mapToInt(
                  pair -> ByteWriter.sizedLength(pair.key()) + ByteWriter.sizedLength(pair.value()))
              .sum();
      ByteWriter writer = RedisFields.start(SET_MANY, bytes).varint(pairs.size());
      pairs.forEach(pair -> writeValue(writeKey(writer, pair.key()), pair.value()));
      return writeFlag(writer, command.ifNoneExists());
    }

    @Override
    public ByteWriter getAndDelete(RedisWrite.GetAndDelete command) {
      return start(GET_AND_DELETE, command.key(), 0);
    }

    @Override
    public ByteWriter getAndExpire(RedisWrite.GetAndExpire command) {
      return RedisFields.writeExpiry(start(GET_AND_EXPIRE, command.key(), 0), command.expiry());
    }

    @Override
    public ByteWriter append(RedisWrite.Append command) {
      return writeValue(start(APPEND, command.key(), command.tail().length()), command.tail());
    }

    @Override
    public ByteWriter setRange(RedisWrite.SetRange command) {
      int offset = command.offset();
      int length = command.part().length();
      RedisFields.require(
          offset >= 0 && length <= KvLimits.FIRST_VALUE_BYTES_MAX - offset, "end of the part");
      return writeValue(start(SET_RANGE, command.key(), length).varint(offset), command.part());
    }

    @Override
    public ByteWriter increment(RedisWrite.Increment command) {
      return start(INCREMENT, command.key(), 0).u64(command.delta());
    }

    @Override
    public ByteWriter incrementDecimal(RedisWrite.IncrementDecimal command) {
      return RedisFields.writeDecimal(
          start(INCREMENT_DECIMAL, command.key(), command.delta().length()), command.delta());
    }

    @Override
    public ByteWriter delete(RedisWrite.Delete command) {
      return writeKeys(command.flush() ? FLUSH : DELETE, command.keys());
    }

    @Override
    public ByteWriter expire(RedisWrite.Expire command) {
      return RedisFields.writeExpiry(start(EXPIRE, command.key(), 0), command.expiry())
          .u8(command.when().ordinal());
    }

    @Override
    public ByteWriter persist(RedisWrite.Persist command) {
      return start(PERSIST, command.key(), 0);
    }

    @Override
    public ByteWriter rename(RedisWrite.Rename command) {
      return twoKeys(RENAME, command.from(), command.to(), command.ifAbsent());
    }

    @Override
    public ByteWriter copy(RedisWrite.Copy command) {
      return twoKeys(COPY, command.from(), command.to(), command.replace());
    }

    @Override
    public ByteWriter ofObjects(RedisWrite.OfObjects command) {
      if (command instanceof ObjectWrite write) {
        return ObjectWriteCodec.write(write);
      }
      if (command instanceof SortedSetWrite write) {
        return SortedSetWriteCodec.write(write);
      }
      throw new IllegalArgumentException("no bytes for " + command);
    }

    private static ByteWriter twoKeys(int tag, Bytes from, Bytes to, boolean flag) {
      return writeFlag(writeKey(start(tag, from, to.length()), to), flag);
    }
  }
}
