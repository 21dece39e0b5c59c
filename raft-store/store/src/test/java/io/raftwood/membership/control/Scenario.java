package io.raftwood.membership.control;

import io.raftwood.level.FeatureLevel;
import java.util.Set;

/**
 * What a run is given; all else follows from its seed.
 *
 * @param level the cluster's feature level
 * @param defects for negative controls
 */
record Scenario(long seed, int level, Set<Defect> defects) {
  /** A remedy that is taken out, or a fault that is planted. */
  enum Defect {
    /** Planners do not know that the cache is switched off. */
    CACHE_ALWAYS_COUNTS,
    /** The operator cannot name the cache's lost voters. */
    NO_LOST_OPTION,
    /** A change of voters drops a live one instead of one that is down. */
    DROPS_LIVE_VOTER
  }

  static Scenario of(long seed) {
    return new Scenario(seed, FeatureLevel.NEWEST, Set.of());
  }

  boolean has(Defect defect) {
    return defects.contains(defect);
  }
}
