package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import java.util.List;

/**
 * A read of named keys. Evaluated by {@code RedisMachine}, encoded by {@code RedisReadCodec}. An
 * expired key counts as absent.
 */
public sealed interface RedisRead extends RedisCommand {
  @Override
  default boolean writes() {
    return false;
  }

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

  /** The property of a key that {@link Inspect} returns. */
  enum Trait {
    /** Its type, or {@code none}: {@code TYPE}. */
    TYPE,
    /** The length of its value: {@code STRLEN}. */
    LENGTH,
    /** The remaining time in milliseconds: {@code PTTL}. -1 = no expiry, -2 = no such key. */
    MILLIS_LEFT,
    /** The remaining time in seconds, rounded: {@code TTL}. */
    SECONDS_LEFT,
    /** The expiry as Unix time in milliseconds: {@code PEXPIRETIME}. -1 and -2 as above. */
    EXPIRY_MILLIS,
    /** The expiry as Unix time in seconds, rounded: {@code EXPIRETIME}. */
    EXPIRY_SECONDS,
    /** How Redis would keep the value in memory: {@code OBJECT ENCODING}. */
    ENCODING,
    /** Always 1: {@code OBJECT REFCOUNT}. */
    REFERENCES,
    /** Always 0, since idle time is not tracked: {@code OBJECT IDLETIME}. */
    IDLE_SECONDS,
    /** The group's revision at its last change, 0 if there is no such key: for {@code WATCH}. */
    REVISION
  }

  /** Reads one property of a key. */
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

  /** A read of the elements of objects: an {@link ObjectRead} or {@link SortedSetRead}. */
  non-sealed interface OfObjects extends RedisRead {
    /**
     * Whether the read needs only a few point lookups, whatever is stored. Other reads are first
     * tried as {@link IfShort}.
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
   * A read under a small work limit. Beyond it the reply is {@link RedisErrors#LONG}, and {@code
   * read} is sent again on a thread that may block.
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
