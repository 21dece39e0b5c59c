package io.raftwood.redis.codec;

import static io.raftwood.redis.codec.RedisFields.readKey;
import static io.raftwood.redis.codec.RedisFields.writeKey;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.Family;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisRead.Trait;
import io.raftwood.redis.SortedSetRead;

/**
 * Query payloads of family {@link Family#REDIS}, format 1, byte by byte in {@code
 * docs/internals/formats}. Pure functions; thread-safe. Tags are never reused.
 */
public final class RedisReadCodec {
  private static final int GET = 1;
  private static final int GET_MANY = 2;
  private static final int GET_RANGE = 3;
  private static final int EXISTS = 4;
  private static final int INSPECT = 5;
  private static final int IF_SHORT = 6;

  private static final Trait[] TRAITS = Trait.values();
  private static final RedisRead.Handler<ByteWriter> ENCODER = new Encoder();

  private RedisReadCodec() {}

  /**
   * Encodes a query.
   *
   * @throws IllegalArgumentException when it breaks {@link RedisLimits}
   */
  public static Bytes encode(RedisRead query) {
    return query.dispatch(ENCODER).toBytes();
  }

  /**
   * Decodes a query.
   *
   * @throws MalformedBytesException when {@code bytes} are malformed; nothing else is thrown
   */
  public static RedisRead decode(Bytes bytes) {
    ByteReader reader = new ByteReader(bytes);
    RedisRead query = read(reader, RedisFields.readTag(reader));
    reader.expectEnd();
    return query;
  }

  /** Whether {@code bytes} are about one key, which is no object. */
  public static boolean isOfOneKey(Bytes bytes) {
    int tag = RedisFields.tagOf(bytes);
    return tag != GET_MANY && tag != EXISTS && !isOfObjects(bytes);
  }

  /** Whether {@code bytes} are about objects. */
  public static boolean isOfObjects(Bytes bytes) {
    return RedisFields.tagOf(bytes) >= IF_SHORT;
  }

  /** Whether the query {@code bytes} may be too slow for an I/O thread. */
  public static boolean isLong(Bytes bytes) {
    if (InvocationCodec.isInvocation(bytes)) {
      return !InvocationCodec.isInMode(bytes, Invocation.Mode.BRIEF);
    }
    if (isOfOneKey(bytes)) {
      return false;
    }
    try {
      if (isOfObjects(bytes)) {
        return decode(bytes) instanceof RedisRead.OfObjects read && !read.isShort();
      }
      ByteReader reader = new ByteReader(bytes);
      reader.u16();
      return reader.varint() > RedisLimits.FEW_KEYS;
    } catch (MalformedBytesException e) {
      return false;
    }
  }

  /** {@link RedisCommand#readsMoreThanItReplies} of the query {@code bytes}. */
  public static boolean readsMoreThanItReplies(Bytes bytes) {
    try {
      return !InvocationCodec.isInvocation(bytes) && decode(bytes).readsMoreThanItReplies();
    } catch (MalformedBytesException e) {
      return false;
    }
  }

  private static RedisRead read(ByteReader reader, int tag) {
    switch (tag) {
      case GET:
        return new RedisRead.Get(readKey(reader));
      case GET_MANY:
        return new RedisRead.GetMany(RedisFields.readKeys(reader));
      case GET_RANGE:
        return new RedisRead.GetRange(readKey(reader), reader.u64(), reader.u64());
      case EXISTS:
        return new RedisRead.Exists(RedisFields.readKeys(reader));
      case INSPECT:
        return new RedisRead.Inspect(readKey(reader), RedisFields.readOne(reader, TRAITS));
      case IF_SHORT:
        return new RedisRead.IfShort(readOfObjects(reader, reader.u8()));
      default:
        return readOfObjects(reader, tag);
    }
  }

  private static RedisRead.OfObjects readOfObjects(ByteReader reader, int tag) {
    return tag >= ObjectReadCodec.TAGS_TO
        ? SortedSetReadCodec.read(reader, tag)
        : ObjectReadCodec.read(reader, tag);
  }

  private static final class Encoder implements RedisRead.Handler<ByteWriter> {
    private static ByteWriter start(int tag, Bytes key) {
      return writeKey(RedisFields.start(tag, key.length()), key);
    }

    @Override
    public ByteWriter get(RedisRead.Get query) {
      return start(GET, query.key());
    }

    @Override
    public ByteWriter getMany(RedisRead.GetMany query) {
      return RedisFields.writeKeys(GET_MANY, query.keys());
    }

    @Override
    public ByteWriter getRange(RedisRead.GetRange query) {
      return start(GET_RANGE, query.key()).u64(query.first()).u64(query.last());
    }

    @Override
    public ByteWriter exists(RedisRead.Exists query) {
      return RedisFields.writeKeys(EXISTS, query.keys());
    }

    @Override
    public ByteWriter ofObjects(RedisRead.OfObjects query) {
      if (query instanceof ObjectRead read) {
        return ObjectReadCodec.write(read);
      }
      if (query instanceof SortedSetRead read) {
        return SortedSetReadCodec.write(read);
      }
      throw new IllegalArgumentException("no bytes for " + query);
    }

    /** The tag is followed by the wrapped query, without its format byte. */
    @Override
    public ByteWriter ifShort(RedisRead.IfShort query) {
      Bytes read = ofObjects(query.read()).toBytes();
      return RedisFields.start(IF_SHORT, read.length()).raw(read.slice(1));
    }

    @Override
    public ByteWriter inspect(RedisRead.Inspect query) {
      return start(INSPECT, query.key()).u8(query.trait().ordinal());
    }
  }
}
