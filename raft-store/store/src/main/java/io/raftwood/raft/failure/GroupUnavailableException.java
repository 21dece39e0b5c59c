package io.raftwood.raft.failure;

/**
 * The group has no leader, or no quorum replied in time. A write was certainly not applied; a read
 * was not served.
 */
public final class GroupUnavailableException extends ReplicationException {
  private static final long serialVersionUID = 1L;

  public GroupUnavailableException(String message) {
    super(message);
  }

  @Override
  public boolean certainlyNotApplied() {
    return true;
  }
}
