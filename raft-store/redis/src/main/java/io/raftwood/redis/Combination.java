package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import java.util.List;

/**
 * A union, intersection or difference of sorted sets. Members of a plain set have the score 1.
 *
 * @param weights a factor for the scores of each set; none = all 1
 * @param sum aggregates the scores of a member that is in several sets
 */
public record Combination(Kind kind, List<Bytes> keys, List<Double> weights, Sum sum) {
  /** The set operation. */
  public enum Kind {
    /** The members of any set. */
    UNION,
    /** The members that are in all sets. */
    INTERSECTION,
    /** The members of the first set that are in none of the others. */
    DIFFERENCE
  }

  /** The {@code AGGREGATE} option: {@code SUM}, {@code MIN} or {@code MAX}. */
  public enum Sum {
    SUM,
    LEAST,
    GREATEST
  }

  /**
   * Copies the lists.
   *
   * @throws IllegalArgumentException when there are weights, but not one for each set
   */
  public Combination {
    keys = List.copyOf(keys);
    weights = List.copyOf(weights);
    if (!weights.isEmpty() && weights.size() != keys.size()) {
      throw new IllegalArgumentException(weights.size() + " weights, " + keys.size() + " sets");
    }
  }
}
