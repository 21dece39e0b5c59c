package io.raftwood.raft.failure;

/**
 * The command was not applied, because its idempotency key has the result of another request. Made
 * from a result, so it never leaves its node.
 */
public final class KeyReusedException extends ReplicationException {
  private static final long serialVersionUID = 1L;

  public KeyReusedException() {
    super("the idempotency key was used for another request");
  }

  @Override
  public boolean certainlyNotApplied() {
    return true;
  }
}
