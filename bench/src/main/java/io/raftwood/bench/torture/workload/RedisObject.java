package io.raftwood.bench.torture.workload;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A Redis hash, set or sorted set, and the commands for it. */
record RedisObject(Kind kind, String name, Expires expires) {
  RedisObject(Kind kind, String name) {
    this(kind, name, Expires.KEY);
  }

  /** What gets an expiry, if anything does. Only a hash has a choice. */
  enum Expires {
    KEY,
    ALL_FIELDS,
    SOME_FIELDS
  }

  /** The value that stands for any member of a set. */
  private static final String MEMBER = "member";

  /** The type of an object. Its command templates take name, element and value. */
  enum Kind {
    HASH("HSETNX %s %s %s", "HSET %s %s %s", "HDEL", "HGET", "HGETALL %s"),
    SET("SADD %s %s", "SADD %s %s", "SREM", "SISMEMBER", "SMEMBERS %s"),
    SORTED_SET(
        "ZADD %1$s NX %3$s %2$s",
        "ZADD %1$s %3$s %2$s", "ZREM", "ZSCORE", "ZRANGE %s 0 -1 WITHSCORES");

    private final String add;
    private final String put;
    private final String remove;
    private final String find;
    private final String all;

    Kind(String add, String put, String remove, String find, String all) {
      this.add = add;
      this.put = put;
      this.remove = remove;
      this.find = find;
      this.all = all;
    }
  }

  /** The value of an element that is assigned {@code number}. */
  String value(long number) {
    return kind == Kind.SET ? MEMBER : Long.toString(number);
  }

  /** The command that adds an element unless it exists. */
  String add(String element, String value) {
    return kind.add.formatted(name, element, value);
  }

  /** Adds an element, or gives it another value. */
  String put(String element, String value) {
    return kind.put.formatted(name, element, value);
  }

  /** Removes an element. */
  String remove(String element) {
    return kind.remove + " " + name + " " + element;
  }

  /** Asks for an element. */
  String find(String element) {
    return kind.find + " " + name + " " + element;
  }

  /** The value in a reply to {@link #find}, if the element is there. */
  Optional<String> found(Object reply) {
    if (reply instanceof Long number) {
      return number == 1 ? Optional.of(MEMBER) : Optional.empty();
    }
    return reply instanceof String value ? Optional.of(value) : Optional.empty();
  }

  /** Sets the expiry of the key, or that of {@code fields}. */
  String expire(Collection<String> fields, int millis) {
    return ofExpiry("PEXPIRE " + name + " " + millis, fields);
  }

  /** Undoes {@link #expire}. */
  String persist(Collection<String> fields) {
    return ofExpiry("PERSIST " + name, fields);
  }

  private String ofExpiry(String ofKey, Collection<String> fields) {
    return expires == Expires.KEY
        ? ofKey
        : "H%s FIELDS %d %s".formatted(ofKey, fields.size(), String.join(" ", fields));
  }

  /** The reply to {@link #expire} and {@link #persist}, if their target {@code exists} or not. */
  Object expiryReply(Collection<String> fields, boolean exists) {
    if (expires == Expires.KEY) {
      return exists ? 1L : 0L;
    }
    return Collections.nCopies(fields.size(), exists ? 1L : -2L);
  }

  /** Asks for all elements. */
  String all() {
    return kind.all.formatted(name);
  }

  /**
   * The elements in a reply to {@link #all}, with their values.
   *
   * @throws IllegalArgumentException if one is there twice, or scores are not in order
   */
  Map<String, String> elements(List<?> reply) {
    Map<String, String> elements = new LinkedHashMap<>();
    int width = kind == Kind.SET ? 1 : 2;
    long last = Long.MIN_VALUE;
    for (int at = 0; at < reply.size(); at += width) {
      String value = kind == Kind.SET ? MEMBER : (String) reply.get(at + 1);
      boolean twice = elements.put((String) reply.get(at), value) != null;
      if (twice || (kind == Kind.SORTED_SET && Long.parseLong(value) < last)) {
        throw new IllegalArgumentException(name + " is in disorder: " + reply);
      }
      last = kind == Kind.SORTED_SET ? Long.parseLong(value) : last;
    }
    return elements;
  }
}
