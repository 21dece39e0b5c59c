package io.raftwood.bench.client;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The options of a request. Immutable.
 *
 * @param expectedVersion {@code ver}: the version that the record must have
 * @param ttlSeconds {@code ttl}
 * @param consistency {@code consistency}: {@code linearizable}, {@code lease} or {@code local}
 * @param idempotencyKey header {@code Idempotency-Key}: retries with one key happen once
 */
public record RequestDetails(
    OptionalLong expectedVersion,
    OptionalLong ttlSeconds,
    Optional<String> consistency,
    Optional<String> idempotencyKey) {
  /** No options. */
  public static final RequestDetails NONE =
      new RequestDetails(
          OptionalLong.empty(), OptionalLong.empty(), Optional.empty(), Optional.empty());

  /** A copy with {@code ver}; 0 makes the request unconditional, and is not sent. */
  public RequestDetails withExpectedVersion(long version) {
    OptionalLong expected = version == 0 ? OptionalLong.empty() : OptionalLong.of(version);
    return new RequestDetails(expected, ttlSeconds, consistency, idempotencyKey);
  }

  public RequestDetails withTtlSeconds(long seconds) {
    return new RequestDetails(
        expectedVersion, OptionalLong.of(seconds), consistency, idempotencyKey);
  }

  public RequestDetails withConsistency(String level) {
    return new RequestDetails(expectedVersion, ttlSeconds, Optional.of(level), idempotencyKey);
  }

  /** A copy with an idempotency key, which must be visible ASCII. */
  public RequestDetails withIdempotencyKey(String key) {
    return new RequestDetails(expectedVersion, ttlSeconds, consistency, Optional.of(key));
  }

  /** The query parameters that follow the key. */
  String query() {
    StringBuilder query = new StringBuilder();
    expectedVersion.ifPresent(version -> query.append("&ver=").append(version));
    ttlSeconds.ifPresent(seconds -> query.append("&ttl=").append(seconds));
    consistency.ifPresent(level -> query.append("&consistency=").append(level));
    return query.toString();
  }
}
