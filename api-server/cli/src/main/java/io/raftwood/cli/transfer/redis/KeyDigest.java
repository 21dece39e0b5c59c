package io.raftwood.cli.transfer.redis;

import java.util.Optional;

/**
 * What is compared of a key, or of some of its elements.
 *
 * @param type the number of an object's type, or {@link #STRING}
 * @param expiryMillis {@link Long#MAX_VALUE} = never
 * @param firstFieldExpiry the same for the field that expires first
 * @param sum of the elements' hashes, which come in any order
 */
record KeyDigest(int type, long expiryMillis, long firstFieldExpiry, long sum) {
  static final int STRING = 0;
  static final KeyDigest ABSENT = new KeyDigest(STRING, 0, Long.MAX_VALUE, 0);

  /** Redis before 7.0 reports only the remaining time. */
  private static final long EXPIRY_TOLERANCE_MILLIS = 1000;

  /** With further elements; {@link #ABSENT} drops the earlier ones. */
  KeyDigest plus(KeyDigest more) {
    return more.equals(ABSENT)
        ? ABSENT
        : new KeyDigest(
            more.type,
            more.expiryMillis,
            Math.min(firstFieldExpiry, more.firstFieldExpiry),
            sum + more.sum);
  }

  boolean existsAt(long millis) {
    return expiryMillis > millis;
  }

  /** How this key of the source differs from that of the {@code cluster}. */
  Optional<String> differenceFrom(KeyDigest cluster, long now) {
    if (!existsAt(now)) {
      return cluster.existsAt(now) ? Optional.of("only in the cluster") : Optional.empty();
    }
    if (sum != cluster.sum && firstFieldExpiry <= now) {
      return Optional.of("a field expired during the comparison");
    }
    if (!cluster.existsAt(now)) {
      return Optional.of("missing in the cluster");
    }
    if (type != cluster.type || sum != cluster.sum) {
      return Optional.of(type == cluster.type ? "the value differs" : "the type differs");
    }
    return Math.abs(expiryMillis - cluster.expiryMillis) > EXPIRY_TOLERANCE_MILLIS
        ? Optional.of("the expiry differs")
        : Optional.empty();
  }
}
