package io.raftwood.membership.join;

import io.raftwood.level.FeatureLevel;

/** A data directory or a cluster has a feature level that this build does not know. */
public final class BuildTooOldException extends DataDirectoryException {
  private static final long serialVersionUID = 1L;

  /** {@code needs} names what requires {@code level}, such as a data directory. */
  public BuildTooOldException(String needs, int level) {
    super(
        "%s is at feature level %d, and this build supports levels up to %d: install a newer one"
            .formatted(needs, level, FeatureLevel.NEWEST));
  }
}
