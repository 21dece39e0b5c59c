package io.raftwood.redis.codec;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.raft.Family;
import java.util.Optional;

/**
 * Commands and queries for a database other than 0; see {@code docs/internals/formats}. Pure
 * functions.
 */
public final class DatabaseCodec {

  private static final int WRAPPED = 129;
  private static final int HEADER_BYTES = 4;

  /** The query for {@link io.raftwood.redis.RedisListing.Sizes} of one group. */
  public static final Bytes SIZES = Bytes.of(RedisFields.FORMAT, 130);

  /** The query for how many milliseconds a group's purge lags in each database. */
  public static final Bytes PURGE_LAGS = Bytes.of(RedisFields.FORMAT, 106);

  private DatabaseCodec() {}

  /**
   * A database number with the payload to run in it, encoded as for database 0.
   *
   * @param family the Redis family or, for a query, the family of records
   */
  public record Wrapped(int database, int family, Bytes payload) {}

  /** Whether {@code payload} has the tag of {@link #wrap}. */
  private static boolean isWrapped(Bytes payload) {
    return RedisFields.tagOf(payload) == WRAPPED;
  }

  /** Wraps {@code payload} in a Redis payload that runs it in {@code database}. */
  public static Bytes wrap(int database, int family, Bytes payload) {
    RedisFields.require(isValid(database, family), "database or family");
    return Bytes.of(RedisFields.FORMAT, WRAPPED, database, family).concat(payload);
  }

  /** What {@link #wrap} was given; empty if {@code bytes} did not come from there. */
  public static Optional<Wrapped> unwrap(Bytes bytes) {
    return isWrapped(bytes) && bytes.length() > HEADER_BYTES && isValid(bytes.at(2), bytes.at(3))
        ? Optional.of(new Wrapped(bytes.at(2), bytes.at(3), bytes.slice(HEADER_BYTES)))
        : Optional.empty();
  }

  /** The database and the tag of {@code payload}, wrapped or not, as one number; copies nothing. */
  public static int databaseAndTag(Bytes payload) {
    return isWrapped(payload) && payload.length() > HEADER_BYTES + 1
        ? payload.at(2) << Byte.SIZE | payload.at(HEADER_BYTES + 1)
        : RedisFields.tagOf(payload);
  }

  /** Like {@link RedisReadCodec#isLong}, for a query of any database. */
  public static boolean isLong(Bytes query) {
    return unwrap(query)
        .map(inner ->
            inner.family() == Family.KV.id()
                ? KvQueryCodec.isLong(inner.payload())
                : RedisReadCodec.isLong(inner.payload()))
        .orElseGet(() -> query.equals(SIZES) || RedisReadCodec.isLong(query));
  }

  /** Like {@link RedisReadCodec#readsMoreThanItReplies}, for a query of any database. */
  public static boolean readsMoreThanItReplies(Bytes query) {
    return unwrap(query)
        .map(inner ->
            inner.family() == Family.REDIS.id()
                && RedisReadCodec.readsMoreThanItReplies(inner.payload()))
        .orElseGet(() -> RedisReadCodec.readsMoreThanItReplies(query));
  }

  private static boolean isValid(int database, int family) {
    boolean known = family == Family.REDIS.id() || family == Family.KV.id();
    return known && database > 0 && database < KvLimits.DATABASES;
  }
}
