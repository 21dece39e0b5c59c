package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import java.util.List;

/**
 * What looks at keys that it names. Answered by {@code redis.machine.RedisMachine}, encoded by
 * {@code RedisReadCodec}. A key that has expired counts as absent.
 */
public sealed interface RedisRead extends RedisCommand {
  @Override
  default boolean writes() {
    return false;
  }

  /** The keys that it looks at. */
  List<Bytes> keys();

  <R> R dispatch(Handler<R> handler);

  /** The value of a key; nil if there is none: {@code GET}. */
  record Get(Bytes key) implements RedisRead {
    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.get(this);
    }
  }

  /** The values of several keys at one moment: {@code MGET}. */
  record GetMany(List<Bytes> keys) implements RedisRead {
    public GetMany {
      keys = List.copyOf(keys);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.getMany(this);
    }
  }

  /**
   * A part of a value: {@code GETRANGE SUBSTR}.
   *
   * @param first its first byte; negative ones count from the end, which is -1
   * @param last its last byte, likewise
   */
  record GetRange(Bytes key, long first, long last) implements RedisRead {
    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.getRange(this);
    }
  }

  /** How many of the keys exist; one that is named twice counts twice: {@code EXISTS TOUCH}. */
  record Exists(List<Bytes> keys) implements RedisRead {
    public Exists {
      keys = List.copyOf(keys);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.exists(this);
    }
  }

  /** What {@link Inspect} tells of a key. */
  enum Trait {
    /** Its type, or {@code none}: {@code TYPE}. */
    TYPE,
    /** The length of its value: {@code STRLEN}. */
    LENGTH,
    /** The time that it has left, in milliseconds: {@code PTTL}. -1 = for ever, -2 = no such key */
    MILLIS_LEFT,
    /** The same in seconds, rounded: {@code TTL}. */
    SECONDS_LEFT,
    /** When it expires, in milliseconds since 1970: {@code PEXPIRETIME}. -1 and -2 as above. */
    EXPIRY_MILLIS,
    /** The same in seconds, rounded: {@code EXPIRETIME}. */
    EXPIRY_SECONDS,
    /** How Redis would keep the value in memory: {@code OBJECT ENCODING}. */
    ENCODING,
    /** Always 1: {@code OBJECT REFCOUNT}. */
    REFERENCES,
    /** Always 0, since nobody keeps it: {@code OBJECT IDLETIME}. */
    IDLE_SECONDS,
    /** The group's revision at its last change, 0 if there is no such key: for {@code WATCH}. */
    REVISION
  }

  /** Tells something of a key. */
  record Inspect(Bytes key, Trait trait) implements RedisRead {
    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.inspect(this);
    }
  }

  /** Looks at the elements of objects: {@link ObjectRead} and its like. */
  non-sealed interface OfObjects extends RedisRead {
    /** So many elements are no long work. */
    int FEW = 64;

    /**
     * Whether it looks at few rows by their keys, whatever there is. Else it is asked by {@link
     * IfShort} first.
     */
    default boolean isShort() {
      return false;
    }

    @Override
    default <R> R dispatch(Handler<R> handler) {
      return handler.ofObjects(this);
    }
  }

  /**
   * Is answered if that is short work, else with {@link RedisErrors#LONG}: then {@code read} itself
   * is asked, by a thread for which nobody waits.
   */
  record IfShort(OfObjects read) implements RedisRead {
    @Override
    public List<Bytes> keys() {
      return read.keys();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.ifShort(this);
    }
  }

  /** One method for each command. */
  interface Handler<R> {
    R get(Get command);

    R getMany(GetMany command);

    R getRange(GetRange command);

    R exists(Exists command);

    R inspect(Inspect command);

    R ofObjects(OfObjects query);

    R ifShort(IfShort query);
  }
}
