package io.raftwood.redis;

import static io.raftwood.redis.CommandFlag.ALLOWED_WHEN_FULL;
import static io.raftwood.redis.CommandFlag.FILLS_QUEUE;
import static io.raftwood.redis.CommandFlag.KEEPS_SIZE;
import static io.raftwood.redis.CommandFlag.RETURNS_DATA;
import static io.raftwood.redis.CommandFlag.STORES_ARGUMENTS;

import io.raftwood.bytes.Bytes;
import java.util.List;

/**
 * A write to named keys. Applied by {@code RedisMachine}, encoded by {@link RedisWriteCodec}. An
 * expired key counts as absent.
 */
public sealed interface RedisWrite extends RedisCommand {
  @Override
  default boolean writes() {
    return true;
  }

  List<Bytes> keys();

  <R> R dispatch(Handler<R> handler);

  /** The condition on a key's existence: none, {@code NX} or {@code XX}. */
  enum When {
    ALWAYS,
    ABSENT,
    PRESENT
  }

  /** The reply format of {@link Set}. */
  enum SetReply {
    /** {@code OK}, or nil if the condition did not hold. */
    STATUS,
    /** 1, or 0 if the condition did not hold. */
    NUMBER,
    /** The value that the key had before, written or not; nil if it had none. */
    OLD_VALUE
  }

  /** Gives a key a value: {@code SET SETNX SETEX PSETEX GETSET}. */
  record Set(Bytes key, Bytes value, Expiry expiry, When when, SetReply reply)
      implements RedisWrite {
    @Override
    public boolean has(CommandFlag flag) {
      return flag == STORES_ARGUMENTS || flag == RETURNS_DATA && reply == SetReply.OLD_VALUE;
    }

    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.set(this);
    }
  }

  /** A key and its value. */
  record Pair(Bytes key, Bytes value) {}

  /**
   * Gives several keys their values, all or none: {@code MSET MSETNX}.
   *
   * @param ifNoneExists whether it changes something only if none of the keys exists. Then it
   *     replies with 1 or 0, else with {@code OK}
   */
  record SetMany(List<Pair> pairs, boolean ifNoneExists) implements RedisWrite {
    public SetMany {
      pairs = List.copyOf(pairs);
    }

    @Override
    public List<Bytes> keys() {
      return pairs.stream().map(Pair::key).toList();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.setMany(this);
    }
  }

  /** Removes a key and replies with its value: {@code GETDEL}. */
  record GetAndDelete(Bytes key) implements RedisWrite {
    @Override
    public boolean has(CommandFlag flag) {
      return flag == RETURNS_DATA || flag == ALLOWED_WHEN_FULL;
    }

    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.getAndDelete(this);
    }
  }

  /** Changes a key's expiry and replies with its value: {@code GETEX}. */
  record GetAndExpire(Bytes key, Expiry expiry) implements RedisWrite {
    @Override
    public boolean has(CommandFlag flag) {
      return flag == RETURNS_DATA || flag == KEEPS_SIZE;
    }

    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.getAndExpire(this);
    }
  }

  /** Adds to the end of a value, and replies with its length: {@code APPEND}. */
  record Append(Bytes key, Bytes tail) implements RedisWrite {
    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.append(this);
    }
  }

  /**
   * Writes over a part of a value, and replies with its length: {@code SETRANGE}.
   *
   * @param offset where the part begins; zeros fill what is missing before it
   * @param part must end within the size limit of values, which the parser checks
   */
  record SetRange(Bytes key, int offset, Bytes part) implements RedisWrite {
    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.setRange(this);
    }
  }

  /** Adds to an integer, and replies with the sum: {@code INCR INCRBY DECR DECRBY}. */
  record Increment(Bytes key, long delta) implements RedisWrite {
    @Override
    public boolean has(CommandFlag flag) {
      return flag == STORES_ARGUMENTS;
    }

    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.increment(this);
    }
  }

  /**
   * Adds to a decimal number, and replies with the sum: {@code INCRBYFLOAT}.
   *
   * @param delta its text
   */
  record IncrementDecimal(Bytes key, Bytes delta) implements RedisWrite {
    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.incrementDecimal(this);
    }
  }

  /**
   * Removes keys, and replies with how many there were: {@code DEL UNLINK}.
   *
   * @param flush whether it is a step of {@code FLUSHDB}, which has another event
   */
  record Delete(List<Bytes> keys, boolean flush) implements RedisWrite {
    public Delete(List<Bytes> keys) {
      this(keys, false);
    }

    public Delete {
      keys = List.copyOf(keys);
    }

    @Override
    public boolean has(CommandFlag flag) {
      return flag == ALLOWED_WHEN_FULL;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.delete(this);
    }
  }

  /** The condition of an {@link Expire}. */
  enum ExpireWhen {
    /** Unconditional. */
    ALWAYS,
    /** {@code NX}: the key has no expiry. */
    NONE,
    /** {@code XX}: the key has an expiry. */
    SOME,
    /** {@code GT}: the new expiry is later than an existing one. */
    LATER,
    /** {@code LT}: the new expiry is earlier, or the key has none. */
    SOONER,
    /** {@code XX LT}: the new expiry is earlier than an existing one. */
    SOME_SOONER;

    /** Whether the expiry {@code present}, 0 for none, may be replaced by {@code next}. */
    public boolean allows(long present, long next) {
      boolean expires = present != 0;
      return switch (this) {
        case ALWAYS -> true;
        case NONE -> !expires;
        case SOME -> expires;
        case LATER -> expires && next > present;
        case SOONER -> !expires || next < present;
        case SOME_SOONER -> expires && next < present;
      };
    }
  }

  /**
   * Sets a key's expiry, and replies with 1 if it did: {@code EXPIRE PEXPIRE EXPIREAT PEXPIREAT}.
   */
  record Expire(Bytes key, Expiry expiry, ExpireWhen when) implements RedisWrite {
    @Override
    public boolean has(CommandFlag flag) {
      return flag == STORES_ARGUMENTS || flag == KEEPS_SIZE;
    }

    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.expire(this);
    }
  }

  /** Removes a key's expiry, and replies with 1 if it had one: {@code PERSIST}. */
  record Persist(Bytes key) implements RedisWrite {
    @Override
    public boolean has(CommandFlag flag) {
      return flag == STORES_ARGUMENTS || flag == KEEPS_SIZE;
    }

    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.persist(this);
    }
  }

  /**
   * Renames a key, keeping its expiry: {@code RENAME RENAMENX}.
   *
   * @param ifAbsent whether {@code to} must not exist. Then it replies with 1 or 0, else with
   *     {@code OK}
   */
  record Rename(Bytes from, Bytes to, boolean ifAbsent) implements RedisWrite {
    @Override
    public boolean has(CommandFlag flag) {
      return flag == FILLS_QUEUE || flag == KEEPS_SIZE;
    }

    @Override
    public List<Bytes> keys() {
      return List.of(from, to);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.rename(this);
    }
  }

  /**
   * Copies a key with its expiry, and replies with 1 if it did: {@code COPY}.
   *
   * @param replace whether {@code to} may exist
   */
  record Copy(Bytes from, Bytes to, boolean replace) implements RedisWrite {
    @Override
    public boolean has(CommandFlag flag) {
      return flag == FILLS_QUEUE;
    }

    @Override
    public List<Bytes> keys() {
      return List.of(from, to);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.copy(this);
    }
  }

  /** A write to the elements of objects: an {@link ObjectWrite} or {@link SortedSetWrite}. */
  non-sealed interface OfObjects extends RedisWrite {
    @Override
    default <R> R dispatch(Handler<R> handler) {
      return handler.ofObjects(this);
    }
  }

  /** One method for each command. */
  interface Handler<R> {
    R set(Set command);

    R setMany(SetMany command);

    R getAndDelete(GetAndDelete command);

    R getAndExpire(GetAndExpire command);

    R append(Append command);

    R setRange(SetRange command);

    R increment(Increment command);

    R incrementDecimal(IncrementDecimal command);

    R delete(Delete command);

    R expire(Expire command);

    R persist(Persist command);

    R rename(Rename command);

    R copy(Copy command);

    R ofObjects(OfObjects command);
  }
}
