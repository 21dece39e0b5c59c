package io.raftwood.bench.wire;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An application's Redis commands, sent as one request. In a command, {@code #} stands for the ten
 * digits of a key, another one each time, and the argument {@code ?} for a value.
 *
 * @param commands sent at once
 * @param writes whether any of them does
 * @param preload the write that is sent for each key before the load
 */
public record RedisLoad(List<String> commands, boolean writes, String preload) {
  private static final String SET = "SET bench:# ?";
  private static final String ZADD = "ZADD board # member:#";

  /** A hundred strings. */
  public static final RedisLoad MGET =
      new RedisLoad(List.of("MGET" + " bench:#".repeat(100)), false, SET);

  /** Twenty strings. */
  public static final RedisLoad MSET =
      new RedisLoad(List.of("MSET" + " bench:# ?".repeat(20)), true, SET);

  /** One field of one of many hashes. */
  public static final RedisLoad HSET =
      new RedisLoad(List.of("HSET seen:# last ?"), true, "HSET seen:# last ?");

  /** One of many hashes of twenty short fields. */
  public static final RedisLoad HGETALL =
      new RedisLoad(
          List.of("HGETALL user:#"),
          false,
          IntStream.range(0, 20)
              .mapToObj(i -> " field" + i + " value-" + i)
              .collect(Collectors.joining("", "HSET user:#", "")));

  /** A new score on a leaderboard. */
  public static final RedisLoad SCORE = new RedisLoad(List.of(ZADD), true, ZADD);

  /** The first page of that leaderboard. */
  public static final RedisLoad PAGE =
      new RedisLoad(List.of("ZRANGE board 0 99 WITHSCORES"), false, ZADD);

  /** Fifty writes and fifty reads in turn. */
  public static final RedisLoad SET_GET =
      new RedisLoad(
          IntStream.range(0, 100).mapToObj(i -> i % 2 == 0 ? SET : "GET bench:#").toList(),
          true,
          SET);

  /** A job through a sorted set. */
  public static final RedisLoad ZSET_QUEUE =
      new RedisLoad(List.of("ZADD due # job:#:#", "ZPOPMIN due"), true, SET);

  /** A job through a list. */
  public static final RedisLoad LIST_QUEUE =
      new RedisLoad(List.of("LPUSH jobs ?", "BRPOP jobs 4"), true, SET);

  /** A rate limiter. */
  public static final RedisLoad SCRIPT =
      new RedisLoad(
          List.of(
              "EVAL local\tn=redis.call('INCR',KEYS[1]);"
                  + "redis.call('EXPIRE',KEYS[1],60);return(n) 1 rate:#"),
          true,
          SET);

  /** The load that only writes what this one needs; empty if plain puts do that. */
  public Optional<RedisLoad> preloading() {
    return preload.equals(SET)
        ? Optional.empty()
        : Optional.of(new RedisLoad(List.of(preload), true, preload));
  }
}
