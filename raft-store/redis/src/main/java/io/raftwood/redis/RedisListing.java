package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.level.FeatureLevel;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A command on the keys of the whole cluster. Never logged or sent as a message itself: in a script
 * or transaction, its arguments are.
 */
public sealed interface RedisListing extends RedisCommand {
  @Override
  default boolean writes() {
    return false;
  }

  /** Whether this is {@code FLUSHALL}. */
  default boolean flushesAll() {
    return (this instanceof Of of ? of.listing() : this) instanceof Clear clear
        && clear.allDatabases();
  }

  /** All keys that match a pattern: {@code KEYS}. */
  record Keys(GlobPattern pattern) implements RedisListing {}

  /**
   * One page of keys: {@code SCAN}.
   *
   * @param from the cursor
   * @param pattern filters the keys
   * @param count how many keys to examine, from 1; exceeded to finish the last key's slot
   * @param type the type to list; empty = all
   * @param strings false to list objects only
   */
  record Scan(
      ScanPosition from, GlobPattern pattern, long count, Optional<Bytes> type, boolean strings)
      implements RedisListing {
    /** A scan that includes strings, as for Redis clients. */
    public Scan(ScanPosition from, GlobPattern pattern, long count, Optional<Bytes> type) {
      this(from, pattern, count, type, true);
    }

    public boolean listsStrings() {
      return strings && type.map(Bytes::toUtf8).orElse("string").equals("string");
    }

    public boolean listsObjects() {
      return type.isEmpty() || objectType().isPresent();
    }

    /** The only type of objects to list, if {@link #type} names one. */
    public Optional<ObjectType> objectType() {
      return type.map(Bytes::toUtf8).flatMap(ObjectType::of);
    }

    /** This scan for groups at {@code level}, to which the types since 1.2.0 may be unknown. */
    public Scan atLevel(int level) {
      return objectType()
              .filter(known -> known.level() > Math.max(level, FeatureLevel.RELEASE_1_2))
              .isPresent()
          ? new Scan(from, pattern, count, Optional.of(Bytes.EMPTY), strings)
          : this;
    }

    /** The count, within a bound. More names are looked at only if one slot has them. */
    public long wanted() {
      return Math.min(count, 10_000);
    }
  }

  /** How many keys there are, those that have just expired included: {@code DBSIZE}. */
  record Size() implements RedisListing {}

  /** A random key; nil if there is none: {@code RANDOMKEY}. */
  record AnyKey() implements RedisListing {}

  /**
   * For each database two numbers: its {@link Size}, and how many keys have an expiry: {@code INFO
   * keyspace}.
   */
  record Sizes() implements RedisListing {}

  /**
   * Deletes all keys; in database 0 those that were written by HTTP too.
   *
   * @param allDatabases {@code FLUSHALL} rather than {@code FLUSHDB}
   */
  record Clear(boolean allDatabases) implements RedisListing {
    /** The databases to clear, if a client has {@code selected} one. */
    public List<Integer> databases(int selected) {
      return allDatabases
          ? IntStream.range(0, KvLimits.DATABASES).boxed().toList()
          : List.of(selected);
    }

    @Override
    public boolean writes() {
      return true;
    }
  }

  /** A listing in a database other than 0. */
  record Of(int database, RedisListing listing) implements RedisListing {
    @Override
    public boolean writes() {
      return listing.writes();
    }
  }
}
