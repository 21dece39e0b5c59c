package io.raftwood.bench.wire;

import java.util.Optional;

/**
 * The parameters shared by all requests of a load.
 *
 * @param consistency of the gets; empty = the server's default
 * @param keys number of different keys
 * @param valueBytes size of every value
 * @param seed of keys and values
 * @param calls that a client of Redis sends at once, as one request; other protocols have 1
 * @param redisLoad what such a client sends instead of puts and gets
 * @param database of the requests to the HTTP API
 */
public record RequestShape(
    Optional<String> consistency,
    int keys,
    int valueBytes,
    long seed,
    int calls,
    Optional<RedisLoad> redisLoad,
    int database) {
  private static final int KEYS_MAX = 99_999_999;
  private static final int VALUE_BYTES_MAX = 32 << 20;

  public RequestShape {
    require(keys >= 1 && keys <= KEYS_MAX, "keys: 1..99999999");
    require(valueBytes >= 1 && valueBytes <= VALUE_BYTES_MAX, "value-bytes: 1..33554432");
    require(database >= 0 && database <= 15, "database: 0..15");
  }

  /** Requests to database 0. */
  public RequestShape(
      Optional<String> consistency,
      int keys,
      int valueBytes,
      long seed,
      int calls,
      Optional<RedisLoad> redisLoad) {
    this(consistency, keys, valueBytes, seed, calls, redisLoad, 0);
  }

  /** One call in each request. */
  public RequestShape(Optional<String> consistency, int keys, int valueBytes, long seed) {
    this(consistency, keys, valueBytes, seed, 1, Optional.empty());
  }

  /** What the paths of the HTTP API begin with. */
  public String base() {
    return database == 0 ? "" : "/db/" + database;
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
