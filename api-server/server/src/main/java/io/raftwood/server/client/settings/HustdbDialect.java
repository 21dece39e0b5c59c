package io.raftwood.server.client.settings;

/**
 * The compatibility options of the hustdb API.
 *
 * @param strict whether to follow the original also where it is questionable; the differences are
 *     the outcome table's {@code strict} rows and the lenient parsing of parameters
 * @param decodeVal whether {@code val} in the query is percent-decoded; the original stores it raw
 */
public record HustdbDialect(boolean strict, boolean decodeVal) {
  /** Default mode, raw {@code val}. */
  public static final HustdbDialect DEFAULT = new HustdbDialect(false, false);

  /** Strict mode, raw {@code val}. */
  public static final HustdbDialect STRICT = new HustdbDialect(true, false);
}
