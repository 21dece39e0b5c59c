package io.raftwood.client;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/**
 * A record, or an entry of a tree.
 *
 * @param key the key, field or member
 * @param value a sorted set's score is decimal text, and a set's member has an empty one
 * @param revision identifies its last write, and never repeats. It is 0 where the cluster does not
 *     tell it: in the ranges of trees, in those by rank or score, and from {@code get} with {@code
 *     hustdb.strict}
 * @param expiresIn the time left, rounded up to seconds. It is empty without an expiry, and not
 *     told in a sorted set's ranges by rank or score, or by {@code get} with {@code hustdb.strict}
 */
public record Entry(byte[] key, byte[] value, long revision, Optional<Duration> expiresIn) {
  /** The key as UTF-8. */
  public String keyText() {
    return Call.text(key);
  }

  /** The value as UTF-8. */
  public String text() {
    return Call.text(value);
  }

  /** The value as a counter or a score. */
  public long number() {
    return Long.parseLong(text().strip());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Entry that
        && Arrays.equals(key, that.key)
        && Arrays.equals(value, that.value)
        && revision == that.revision
        && expiresIn.equals(that.expiresIn);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(key) + Long.hashCode(revision);
  }

  @Override
  public String toString() {
    return keyText() + "=" + text();
  }
}
