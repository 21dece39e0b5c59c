package io.raftwood.raft.failure;

/**
 * Thrown when the disks of the leader, or of too many voters for a quorum, are full. Nothing was
 * proposed. Deletes and reads go on; other writes can be retried once space is freed.
 */
public final class DiskFullException extends ReplicationException {
  private static final long serialVersionUID = 1L;

  public DiskFullException(String message) {
    super(message);
  }

  @Override
  public boolean certainlyNotApplied() {
    return true;
  }
}
