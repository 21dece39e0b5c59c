package io.raftwood.membership.control;

import io.raftwood.level.FeatureLevel;

/** What the control loops know of the cluster's feature level. Thread-safe; cheap. */
public interface MetaLevel {
  /** The level of this node's replica of the meta group, which begins at 1 with each replay. */
  int level();

  /**
   * Whether this node has founded the cluster, and has yet to see it with all its defaults. That
   * outlasts a restart, and is never so after an upgrade.
   */
  boolean hasJustFounded();

  /**
   * Whether the cluster that this node has just founded has the newest level, or gets it as soon as
   * all its founders respond. That is not so if one of them runs an earlier release.
   */
  default boolean beginsAtNewest() {
    return level() >= FeatureLevel.NEWEST;
  }

  /** Whether the meta group has been raised to a level that is served, as far as is known here. */
  default boolean isServed() {
    return level() >= FeatureLevel.OLDEST_SERVED;
  }
}
