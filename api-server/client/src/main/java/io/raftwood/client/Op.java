package io.raftwood.client;

import java.time.Duration;
import java.util.Set;

/** An operation of a {@link Transaction}. Immutable. */
public final class Op {
  private final Call call;
  private final boolean writes;

  Op(Call call, boolean writes) {
    this.call = call;
    this.writes = writes;
  }

  /** Reads a key. */
  public static Op get(byte[] key) {
    return new Op(Table.KEYS.get(key), false);
  }

  /** Like {@link #get(byte[])}. */
  public static Op get(String key) {
    return get(Call.utf8(key));
  }

  /** Stores a key. */
  public static Op put(byte[] key, byte[] value) {
    return new Op(Table.KEYS.put(key, value), true);
  }

  /** Like {@link #put(byte[], byte[])}. */
  public static Op put(String key, String value) {
    return put(Call.utf8(key), Call.utf8(value));
  }

  /** Deletes a key, if it exists. */
  public static Op delete(byte[] key) {
    return new Op(Table.KEYS.delete(key), true);
  }

  /** Like {@link #delete(byte[])}. */
  public static Op delete(String key) {
    return delete(Call.utf8(key));
  }

  /** Lets a key expire after {@code ttl}, rounded up to seconds. */
  public static Op expire(byte[] key, Duration ttl) {
    return new Op(Table.KEYS.expire(key, ttl), true);
  }

  /** Like {@link #expire(byte[], Duration)}. */
  public static Op expire(String key, Duration ttl) {
    return expire(Call.utf8(key), ttl);
  }

  /** Reads a field. */
  public static Op hashGet(String hash, byte[] field) {
    return new Op(Table.hash(hash).get(field), false);
  }

  /** Like {@link #hashGet(String, byte[])}. */
  public static Op hashGet(String hash, String field) {
    return hashGet(hash, Call.utf8(field));
  }

  /** Stores a field. */
  public static Op hashPut(String hash, byte[] field, byte[] value) {
    return new Op(Table.hash(hash).put(field, value), true);
  }

  /** Like {@link #hashPut(String, byte[], byte[])}. */
  public static Op hashPut(String hash, String field, String value) {
    return hashPut(hash, Call.utf8(field), Call.utf8(value));
  }

  /** Adds to a field; the result is the sum. */
  public static Op hashIncrement(String hash, byte[] field, long amount) {
    return new Op(Table.hash(hash).increment(field, amount), true);
  }

  /** Like {@link #hashIncrement(String, byte[], long)}. */
  public static Op hashIncrement(String hash, String field, long amount) {
    return hashIncrement(hash, Call.utf8(field), amount);
  }

  /** Deletes a field, if it exists. */
  public static Op hashDelete(String hash, byte[] field) {
    return new Op(Table.hash(hash).delete(field), true);
  }

  /** Like {@link #hashDelete(String, byte[])}. */
  public static Op hashDelete(String hash, String field) {
    return hashDelete(hash, Call.utf8(field));
  }

  /** Adds a member to a set. */
  public static Op setAdd(String set, byte[] member) {
    return new Op(Table.set(set).add(member), true);
  }

  /** Like {@link #setAdd(String, byte[])}. */
  public static Op setAdd(String set, String member) {
    return setAdd(set, Call.utf8(member));
  }

  /** Deletes a member of a set, if it exists. */
  public static Op setDelete(String set, byte[] member) {
    return new Op(Table.set(set).delete(member), true);
  }

  /** Like {@link #setDelete(String, byte[])}. */
  public static Op setDelete(String set, String member) {
    return setDelete(set, Call.utf8(member));
  }

  /** Adds a member to a sorted set, or sets its score. */
  public static Op sortedSetAdd(String set, byte[] member, long score) {
    return new Op(Table.sortedSet(set).add(member).with("score", score), true);
  }

  /** Like {@link #sortedSetAdd(String, byte[], long)}. */
  public static Op sortedSetAdd(String set, String member, long score) {
    return sortedSetAdd(set, Call.utf8(member), score);
  }

  /** Deletes a member of a sorted set, if it exists. */
  public static Op sortedSetDelete(String set, byte[] member) {
    return new Op(Table.sortedSet(set).delete(member), true);
  }

  /** Like {@link #sortedSetDelete(String, byte[])}. */
  public static Op sortedSetDelete(String set, String member) {
    return sortedSetDelete(set, Call.utf8(member));
  }

  /** Deletes at most 1000 keys, which must be in one Raft group. More fail the transaction. */
  public static Op deleteRange(Range range) {
    return new Op(range.delete(Call.of("delrange")), true);
  }

  /** Deletes records of a hash, set or sorted set, likewise. */
  public static Op deleteRange(String table, Range range) {
    return new Op(range.delete(Table.hash(table).call("delrange")), true);
  }

  /** Reads an entry of a tree. */
  public static Op treeGet(String tree, String key) {
    return new Op(Tree.call("get", tree).with("key", key), false);
  }

  /** Stores an entry of a tree. */
  public static Op treePut(String tree, String key, String value) {
    return new Op(Tree.call("put", tree).with("key", key).with("value", value), true);
  }

  /** Deletes an entry of a tree, if it exists. */
  public static Op treeDelete(String tree, String key) {
    return new Op(Tree.call("delete", tree).with("key", key), true);
  }

  /** Deletes at most 1000 entries of a tree. More fail the transaction. */
  public static Op treeDeleteRange(String tree, Range range) {
    return new Op(range.delete(Tree.call("delrange", tree)), true);
  }

  /** This write of a record, which then expires after {@code ttl}, rounded up to seconds. */
  public Op expiresIn(Duration ttl) {
    if (!Set.of("put", "hset", "hincrby", "sadd", "zadd").contains(call.route())) {
      throw new IllegalArgumentException(call.route() + " stores no record that could expire");
    }
    return new Op(call.with("keep-ttl", "false").with("expires-in", Call.seconds(ttl)), true);
  }

  Call call() {
    return call;
  }

  boolean writes() {
    return writes;
  }
}
