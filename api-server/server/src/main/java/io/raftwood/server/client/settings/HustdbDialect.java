package io.raftwood.server.client.settings;

/**
 * The compatibility options of the hustdb API.
 *
 * @param strict whether to follow the original also where it is questionable; the differences are
 *     the outcome table's {@code strict} rows and the lenient parsing of parameters
 * @param decodeVal whether {@code val} in the query is percent-decoded; the original stores it raw
 * @param staleFallback whether a plain read may be served by any replica, marked {@code Stale:
 *     true}, when no leader replies in time
 */
public record HustdbDialect(boolean strict, boolean decodeVal, boolean staleFallback) {
  /** Default mode, raw {@code val}, stale fallback. */
  public static final HustdbDialect DEFAULT = new HustdbDialect(false, false, true);

  /** Strict mode, raw {@code val}, stale fallback. */
  public static final HustdbDialect STRICT = new HustdbDialect(true, false, true);
}
