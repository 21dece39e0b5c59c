package io.raftwood.raft.failure;

/**
 * The command has no effect, because another one of its atomic bundle failed. Made from a result,
 * so it never leaves its node.
 */
public final class RolledBackException extends ReplicationException {
  private static final long serialVersionUID = 1L;

  public RolledBackException() {
    super("another command of the batch failed");
  }

  @Override
  public boolean certainlyNotApplied() {
    return true;
  }
}
