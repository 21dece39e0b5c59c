package io.raftwood.redis;

import static io.raftwood.redis.CommandFlag.ALLOWED_WHEN_FULL;
import static io.raftwood.redis.CommandFlag.KEEPS_SIZE;
import static io.raftwood.redis.CommandFlag.REMOVES_ELEMENTS;
import static io.raftwood.redis.CommandFlag.RETURNS_DATA;
import static io.raftwood.redis.CommandFlag.STORES_ARGUMENTS;
import static io.raftwood.redis.CommandFlag.TAKES_JOBS;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import java.util.ArrayList;
import java.util.List;

/**
 * A write to a hash or set, or to the elements of any object. Applied by {@code ObjectWriter},
 * encoded by {@code ObjectWriteCodec}. An object is created with its first element and deleted with
 * its last.
 */
public sealed interface ObjectWrite extends RedisWrite.OfObjects {
  <R> R dispatch(Handler<R> handler);

  /** The reply format of {@link SetFields}. */
  enum FieldReply {
    /** How many fields are new. */
    NEW,
    /** {@code OK}. */
    STATUS,
    /** 1, or 0 if the field was there: then it stays as it is. */
    IF_ABSENT
  }

  /** Gives fields of a hash their values: {@code HSET HMSET HSETNX}. */
  record SetFields(Bytes key, List<RedisWrite.Pair> fields, FieldReply reply)
      implements ObjectWrite {
    public SetFields {
      fields = List.copyOf(fields);
    }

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
      return handler.setFields(this);
    }
  }

  /** Adds to the integer in a field, and replies with the sum: {@code HINCRBY}. */
  record IncrementField(Bytes key, Bytes field, long delta) implements ObjectWrite {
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
      return handler.incrementField(this);
    }
  }

  /**
   * Adds to the decimal number in a field, and replies with the sum: {@code HINCRBYFLOAT}.
   *
   * @param delta its text
   */
  record IncrementFieldDecimal(Bytes key, Bytes field, Bytes delta) implements ObjectWrite {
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
      return handler.incrementFieldDecimal(this);
    }
  }

  /** Removes elements, and replies with how many there were: {@code HDEL SREM ZREM}. */
  record RemoveElements(ObjectType type, Bytes key, List<Bytes> elements) implements ObjectWrite {
    public RemoveElements {
      elements = List.copyOf(elements);
    }

    @Override
    public boolean has(CommandFlag flag) {
      return flag == ALLOWED_WHEN_FULL
          || flag == REMOVES_ELEMENTS
          || flag == TAKES_JOBS && type == ObjectType.SORTED_SET;
    }

    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.removeElements(this);
    }
  }

  /** Adds members to a set, and replies with how many are new: {@code SADD}. */
  record AddMembers(Bytes key, List<Bytes> members) implements ObjectWrite {
    public AddMembers {
      members = List.copyOf(members);
    }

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
      return handler.addMembers(this);
    }
  }

  /**
   * Removes random members of a set, and replies with them: {@code SPOP}.
   *
   * @param count how many; {@link #ONE} replies with the member itself, or nil
   * @param seed decides which: all replicas have to choose the same
   */
  record PopMembers(Bytes key, long count, long seed) implements ObjectWrite {
    /** No count was given. */
    public static final long ONE = -1;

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
      return handler.popMembers(this);
    }
  }

  /** Moves a member to another set, and replies with 1 if it was there: {@code SMOVE}. */
  record MoveMember(Bytes from, Bytes to, Bytes member) implements ObjectWrite {
    @Override
    public boolean has(CommandFlag flag) {
      return flag == KEEPS_SIZE;
    }

    @Override
    public List<Bytes> keys() {
      return List.of(from, to);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.moveMember(this);
    }
  }

  /**
   * Stores the result of a set operation, overwriting {@code to}, and replies with its size: {@code
   * SINTERSTORE SUNIONSTORE SDIFFSTORE}.
   */
  record StoreSet(Bytes to, SetOperation operation, List<Bytes> sets) implements ObjectWrite {
    public StoreSet {
      sets = List.copyOf(sets);
    }

    @Override
    public List<Bytes> keys() {
      List<Bytes> keys = new ArrayList<>(List.of(to));
      keys.addAll(sets);
      return keys;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.storeSet(this);
    }
  }

  /** One method for each command. */
  interface Handler<R> {
    R setFields(SetFields command);

    R incrementField(IncrementField command);

    R incrementFieldDecimal(IncrementFieldDecimal command);

    R removeElements(RemoveElements command);

    R addMembers(AddMembers command);

    R popMembers(PopMembers command);

    R moveMember(MoveMember command);

    R storeSet(StoreSet command);
  }
}
