package io.raftwood.cache;

import io.raftwood.bytes.Bytes;

/**
 * A command or query of the cache, with its database; see {@code docs/internals/formats}. All
 * databases share one state machine, since they share its budget.
 *
 * @param inner encoded as for database 0
 */
public record CachePayload(int database, Bytes inner) {
  private static final int FORMAT = 2;
  private static final int HEADER_BYTES = 2;
  private static final int DATABASE_MAX = 15;

  /** A payload of database 0 stays as it is. */
  public Bytes encode() {
    return database == 0 ? inner : Bytes.of(FORMAT, database).concat(inner);
  }

  /** Whether {@code payload} is for one of the databases 1 to 15. */
  public static boolean namesDatabase(Bytes payload) {
    return payload.length() > HEADER_BYTES
        && payload.at(0) == FORMAT
        && payload.at(1) > 0
        && payload.at(1) <= DATABASE_MAX;
  }

  /** Never fails: a damaged header stays in {@link #inner}, whose codec rejects it. */
  public static CachePayload decode(Bytes payload) {
    return namesDatabase(payload)
        ? new CachePayload(payload.at(1), payload.slice(HEADER_BYTES))
        : new CachePayload(0, payload);
  }
}
