package io.raftwood.redis.machine.key;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.FoundKey;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.StoredKey;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.SortedSetRead;
import io.raftwood.redis.machine.command.FoundNames;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.machine.set.ObjectReader;
import io.raftwood.redis.machine.zset.SortedSetReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Evaluates one {@link RedisRead}. */
public record KeyReader(QueryContext context) implements RedisRead.Handler<RedisReply> {
  private static final RedisReply NO_KEY = new RedisReply.Number(-2);
  private static final RedisReply NO_EXPIRY = new RedisReply.Number(-1);
  private static final long SECOND = 1000;

  /** Redis keeps shorter strings together with their object, which {@code OBJECT ENCODING} says. */
  private static final int EMBEDDED_BYTES_MAX = 44;

  private static final int NUMBER_BYTES_MAX = 20;
  private static final int SMALL_HASH = 512;
  private static final int SMALL_SORTED_SET = 128;

  private FoundNames names() {
    return new FoundNames(context);
  }

  /** Says that the strings {@code keys} are about to be read. */
  public void prefetch(List<Bytes> keys) {
    if (keys.size() > 1 && keys.size() <= RedisLimits.PINNED_KEYS_MAX) {
      List<Bytes> rows = new ArrayList<>(keys.size());
      keys.forEach(key -> rows.add(StoredKey.row(key, context.level())));
      context.view().prefetch(rows);
    }
  }

  /** The key for a query about its value; refuses an object. */
  private Optional<FoundKey> find(Bytes key) {
    return names().key(key);
  }

  @Override
  public RedisReply get(RedisRead.Get query) {
    return find(query.key())
        .<RedisReply>map(found -> new RedisReply.Bulk(found.value()))
        .orElse(RedisReply.NIL);
  }

  @Override
  public RedisReply getMany(RedisRead.GetMany query) {
    prefetch(query.keys());
    List<RedisReply> values = new ArrayList<>(query.keys().size());
    long bytes = 0;
    for (Bytes key : query.keys()) {
      Optional<FoundKey> found = names().find(key).key();
      bytes += found.map(FoundKey::length).orElse(0);
      if (bytes > RedisLimits.REPLY_BYTES_MAX && query.keys().size() > 1) {
        return LimitErrors.VALUES;
      }
      values.add(found.isPresent() ? new RedisReply.Bulk(found.get().value()) : RedisReply.NIL);
    }
    return new RedisReply.Array(values);
  }

  @Override
  public RedisReply getRange(RedisRead.GetRange query) {
    Optional<FoundKey> found = names().keyInPlace(query.key());
    long length = found.map(FoundKey::length).orElse(0);
    if (query.first() < 0 && query.last() < 0 && query.first() > query.last()) {
      return new RedisReply.Bulk(Bytes.EMPTY);
    }
    long first = fromStart(query.first(), length);
    long last = Math.min(fromStart(query.last(), length), length - 1);
    return new RedisReply.Bulk(
        first > last ? Bytes.EMPTY : found.orElseThrow().value((int) first, (int) last + 1));
  }

  private static long fromStart(long position, long length) {
    return position < 0 ? Math.max(0, length + position) : position;
  }

  @Override
  public RedisReply exists(RedisRead.Exists query) {
    FoundNames names = names();
    Predicate<Bytes> exists = key -> names.findWithoutValue(key).exists();
    // A value that was written without a summary is read, but once for all the times it is named.
    Map<Bytes, Boolean> known = new HashMap<>();
    Predicate<Bytes> once = key -> known.computeIfAbsent(key, exists::test);
    return new RedisReply.Number(
        query.keys().stream().filter(names.isLegacy() ? exists : once).count());
  }

  @Override
  public RedisReply inspect(RedisRead.Inspect query) {
    FoundNames.Name found = names().findWithoutValue(query.key());
    if (query.trait() == RedisRead.Trait.LENGTH) {
      return new RedisReply.Number(found.string().map(FoundKey::length).orElse(0));
    }
    return found.exists() ? present(query.trait(), found) : absent(query.trait());
  }

  private static RedisReply absent(RedisRead.Trait trait) {
    return switch (trait) {
      case TYPE -> new RedisReply.Status("none");
      case LENGTH, REVISION -> new RedisReply.Number(0);
      case MILLIS_LEFT, SECONDS_LEFT, EXPIRY_MILLIS, EXPIRY_SECONDS -> NO_KEY;
      case ENCODING, REFERENCES, IDLE_SECONDS -> RedisReply.NIL;
    };
  }

  private RedisReply present(RedisRead.Trait trait, FoundNames.Name found) {
    long expiry = found.expiryMillis();
    return switch (trait) {
      case TYPE -> new RedisReply.Status(found.type());
      case LENGTH -> throw new IllegalArgumentException("objects have no length");
      case MILLIS_LEFT -> time(expiry, millisLeft(expiry), 1);
      case SECONDS_LEFT -> time(expiry, millisLeft(expiry), SECOND);
      case EXPIRY_MILLIS -> time(expiry, expiry, 1);
      case EXPIRY_SECONDS -> time(expiry, expiry, SECOND);
      case ENCODING -> new RedisReply.Bulk(Bytes.utf8(encoding(found)));
      case REFERENCES -> new RedisReply.Number(1);
      case IDLE_SECONDS -> new RedisReply.Number(0);
      case REVISION -> new RedisReply.Number(found.modRevision());
    };
  }

  private long millisLeft(long expiry) {
    return expiry == 0 ? 0 : context.clock().millisLeft(expiry);
  }

  private static RedisReply time(long expiry, long millis, long unit) {
    long rounded = millis / unit + (millis % unit * 2 >= unit ? 1 : 0);
    return expiry == 0 ? NO_EXPIRY : new RedisReply.Number(rounded);
  }

  private static String encoding(FoundNames.Name name) {
    return name.key().map(KeyReader::encoding).orElseGet(() -> encoding(name.object().get()));
  }

  /** An approximation: Redis also considers element sizes and the object's earlier encoding. */
  private static String encoding(FoundObject object) {
    return switch (object.type()) {
      case HASH -> object.size() <= SMALL_HASH ? "listpack" : "hashtable";
      case SET -> "hashtable";
      case SORTED_SET -> object.size() <= SMALL_SORTED_SET ? "listpack" : "skiplist";
      case LIST -> "quicklist";
      case STREAM -> "stream";
      case JSON, BLOOM -> "raw";
    };
  }

  @Override
  public RedisReply ofObjects(RedisRead.OfObjects query) {
    return reply(query, WorkLimit.whole(context));
  }

  @Override
  public RedisReply ifShort(RedisRead.IfShort query) {
    return reply(query.read(), WorkLimit.brief(context));
  }

  private RedisReply reply(RedisRead.OfObjects query, WorkLimit workLimit) {
    if (query instanceof ObjectRead read) {
      return read.dispatch(new ObjectReader(names(), workLimit));
    }
    if (query instanceof SortedSetRead read) {
      return read.dispatch(new SortedSetReader(names(), workLimit));
    }
    throw new IllegalArgumentException("no handler for " + query);
  }

  private static String encoding(FoundKey found) {
    if (found.length() <= NUMBER_BYTES_MAX && RedisNumbers.whole(found.value()).isPresent()) {
      return "int";
    }
    return found.length() <= EMBEDDED_BYTES_MAX ? "embstr" : "raw";
  }
}
