package io.raftwood.raft.failure;

/**
 * The request needs a higher {@code FeatureLevel} than the cluster has: some node may not be able
 * to read it. Nothing was proposed, and it is no use to try again before the level is raised.
 */
public final class LevelTooLowException extends ReplicationException {
  private static final long serialVersionUID = 1L;

  public LevelTooLowException(String message) {
    super(message);
  }

  @Override
  public boolean certainlyNotApplied() {
    return true;
  }
}
