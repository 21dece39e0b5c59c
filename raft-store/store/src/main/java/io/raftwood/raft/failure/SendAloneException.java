package io.raftwood.raft.failure;

/**
 * The request cannot keep its place in a bundle, and was not sent. The bundle ends before it, and
 * its owner sends it alone, in its order. Never leaves its node.
 */
public final class SendAloneException extends ReplicationException {
  private static final long serialVersionUID = 1L;

  public SendAloneException() {
    super("the request cannot be part of a bundle");
  }

  @Override
  public boolean certainlyNotApplied() {
    return true;
  }
}
