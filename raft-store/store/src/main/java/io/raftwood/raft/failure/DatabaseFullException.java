package io.raftwood.raft.failure;

/**
 * Thrown by the node that received a write, when its database is at its size limit. Nothing was
 * proposed. Deletes and reads go on.
 */
public final class DatabaseFullException extends ReplicationException {
  private static final long serialVersionUID = 1L;

  public DatabaseFullException(int database) {
    super("database " + database + " is at its limit");
  }

  @Override
  public boolean certainlyNotApplied() {
    return true;
  }
}
