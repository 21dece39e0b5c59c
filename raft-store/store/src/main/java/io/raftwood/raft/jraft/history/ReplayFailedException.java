package io.raftwood.raft.jraft.history;

/**
 * A replay of history cannot give the state that was asked for. The message is for the operator.
 */
public final class ReplayFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ReplayFailedException(String why) {
    super(why);
  }
}
