package io.raftwood.client;

import com.alibaba.fastjson2.JSONObject;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * The keys of a database or one of its tables, and how the HTTP API addresses their records.
 *
 * @param name ignored for keys
 */
record Table(Kind kind, String name) {
  static final Table KEYS = new Table(Kind.KEY, "");

  /** The kinds of records, by their names in a watch. */
  enum Kind {
    KEY("", "exist", "get", "put", "del"),
    HASH("h", "hexist", "hget", "hset", "hdel"),
    SET("s", "sismember", "sismember", "sadd", "srem"),
    ZSET("z", "zismember", "zscore", "zadd", "zrem");

    private final String letter;
    private final String exists;
    private final String get;
    private final String put;
    private final String delete;

    Kind(String letter, String exists, String get, String put, String delete) {
      this.letter = letter;
      this.exists = exists;
      this.get = get;
      this.put = put;
      this.delete = delete;
    }
  }

  Table {
    // A node takes an empty name for none, and would turn to the keys.
    if (kind != Kind.KEY && name.isEmpty()) {
      throw new IllegalArgumentException("the table's name is empty");
    }
  }

  static Table hash(String name) {
    return new Table(Kind.HASH, name);
  }

  static Table set(String name) {
    return new Table(Kind.SET, name);
  }

  static Table sortedSet(String name) {
    return new Table(Kind.ZSET, name);
  }

  Call call(String route) {
    return kind == Kind.KEY ? Call.of(route) : Call.of(route).with("tb", name);
  }

  Call call(String route, byte[] record) {
    return call(route).with(kind == Kind.SET ? Call.BODY : "key", record);
  }

  Call exists(byte[] record) {
    return call(kind.exists, record);
  }

  Call get(byte[] record) {
    return call(kind.get, record);
  }

  Call add(byte[] record) {
    return call(kind.put, record);
  }

  Call put(byte[] record, byte[] value) {
    Call put = add(record).with(Call.BODY, value);
    return kind == Kind.KEY && value.length == 0 ? put.with("allow-empty", "true") : put;
  }

  Call increment(byte[] record, long amount) {
    Call sum =
        kind == Kind.HASH
            ? call("hincrby", record).with("val", amount)
            : add(record).with("score", amount).with("opt", 1);
    // That is the default, but not with hustdb.strict.
    return sum.with("keep-ttl", "true");
  }

  Call delete(byte[] record) {
    return call(kind.delete, record);
  }

  Call expire(byte[] record, Duration ttl) {
    return call(kind.letter + "expire", record).with("expires-in", Call.seconds(ttl));
  }

  Call persist(byte[] record) {
    return call(kind.letter + "persist", record);
  }

  Call watch() {
    return call("watch").with("kind", kind.name().toLowerCase(Locale.ROOT));
  }

  /** A value as pages and changes have it: a score as text, and anything else in base64. */
  static byte[] decoded(String value, boolean score) {
    return score ? Call.utf8(value) : Base64.getDecoder().decode(value);
  }

  /** An element of a page. */
  Entry entry(JSONObject listed) {
    return new Entry(
        decoded(listed.getString("key"), false),
        decoded(Objects.requireNonNullElse(listed.getString("val"), ""), kind == Kind.ZSET),
        listed.getLongValue("rev"),
        Optional.ofNullable(listed.getLong("ttl")).map(Duration::ofSeconds));
  }
}
