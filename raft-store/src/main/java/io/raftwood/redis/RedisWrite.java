package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import java.util.List;

/**
 * What changes keys. Decided by {@code redis.machine.RedisMachine}, encoded by {@link
 * RedisWriteCodec}. A key that has expired counts as absent.
 */
public sealed interface RedisWrite extends RedisCommand {
  @Override
  default boolean writes() {
    return true;
  }

  /** The keys that it looks at or changes. */
  List<Bytes> keys();

  <R> R dispatch(Handler<R> handler);

  /** Which keys a write is for. */
  enum When {
    /** Any. */
    ALWAYS,
    /** Those that do not exist. */
    ABSENT,
    /** Those that exist. */
    PRESENT
  }

  /** What {@link Set} answers. */
  enum SetReply {
    /** {@code OK}, or nil if the key was not one to write. */
    STATUS,
    /** 1, or 0 if the key was not one to write. */
    NUMBER,
    /** The value that the key had before, written or not; nil if it had none. */
    OLD_VALUE
  }

  /** Gives a key a value: {@code SET SETNX SETEX PSETEX GETSET}. */
  record Set(Bytes key, Bytes value, Expiry expiry, When when, SetReply reply)
      implements RedisWrite {
    @Override
    public boolean repliesWithValue() {
      return reply == SetReply.OLD_VALUE;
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
   *     answers with 1 or 0, else with {@code OK}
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

  /** Removes a key and answers with its value: {@code GETDEL}. */
  record GetAndDelete(Bytes key) implements RedisWrite {
    @Override
    public boolean repliesWithValue() {
      return true;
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

  /** Changes a key's expiry and answers with its value: {@code GETEX}. */
  record GetAndExpire(Bytes key, Expiry expiry) implements RedisWrite {
    @Override
    public boolean repliesWithValue() {
      return true;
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

  /** Adds to the end of a value, and answers with its length: {@code APPEND}. */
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
   * Writes over a part of a value, and answers with its length: {@code SETRANGE}.
   *
   * @param offset where the part begins; zeros fill what is missing before it
   * @param part that it reaches beyond the longest value is refused before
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

  /** Adds to an integer, and answers with the sum: {@code INCR INCRBY DECR DECRBY}. */
  record Increment(Bytes key, long delta) implements RedisWrite {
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
   * Adds to a decimal number, and answers with the sum: {@code INCRBYFLOAT}.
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
   * Removes keys, and answers with how many there were: {@code DEL UNLINK}.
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
    public <R> R dispatch(Handler<R> handler) {
      return handler.delete(this);
    }
  }

  /** Which keys {@link Expire} is for. */
  enum ExpireWhen {
    /** All that exist. */
    ALWAYS,
    /** Those that never expire. */
    NONE,
    /** Those that expire. */
    SOME,
    /** Those that expire sooner. */
    LATER,
    /** Those that expire later, or never. */
    SOONER,
    /** Those that expire, and later than that. */
    SOME_SOONER
  }

  /**
   * Sets a key's expiry, and answers with 1 if it did: {@code EXPIRE PEXPIRE EXPIREAT PEXPIREAT}.
   */
  record Expire(Bytes key, Expiry expiry, ExpireWhen when) implements RedisWrite {
    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.expire(this);
    }
  }

  /** Lets a key live for ever, and answers with 1 if it would have expired: {@code PERSIST}. */
  record Persist(Bytes key) implements RedisWrite {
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
   * Gives a value and its expiry another key: {@code RENAME RENAMENX}.
   *
   * @param ifAbsent whether {@code to} must not exist. Then it answers with 1 or 0, else with
   *     {@code OK}
   */
  record Rename(Bytes from, Bytes to, boolean ifAbsent) implements RedisWrite {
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
   * Gives a value and its expiry a second key, and answers with 1 if it did: {@code COPY}.
   *
   * @param replace whether {@code to} may exist
   */
  record Copy(Bytes from, Bytes to, boolean replace) implements RedisWrite {
    @Override
    public List<Bytes> keys() {
      return List.of(from, to);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.copy(this);
    }
  }

  /**
   * Changes the elements of objects: {@link ObjectWrite} and its like have commands for each type.
   */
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
