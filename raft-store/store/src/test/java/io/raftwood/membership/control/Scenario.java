package io.raftwood.membership.control;

import java.util.Set;

/**
 * What a run is given; all else follows from its seed.
 *
 * @param defects for negative controls
 */
record Scenario(long seed, Set<Defect> defects) {
  /** A remedy that is taken out, or a fault that is planted. */
  enum Defect {
    /** A new node votes in the meta group at once, whoever else is down. */
    SEATS_AT_ONCE,
    /** The voters of the meta group are not chosen anew when nodes come, go or fail. */
    SEATS_STAY,
    /** Planners do not know that the cache is switched off. */
    CACHE_ALWAYS_COUNTS,
    /** The operator cannot name the cache's lost voters. */
    NO_LOST_OPTION,
    /** A change of voters drops a live one instead of one that is down. */
    DROPS_LIVE_VOTER
  }

  static Scenario of(long seed) {
    return new Scenario(seed, Set.of());
  }

  boolean has(Defect defect) {
    return defects.contains(defect);
  }
}
