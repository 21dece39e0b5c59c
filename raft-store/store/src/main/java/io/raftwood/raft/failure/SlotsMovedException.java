package io.raftwood.raft.failure;

/** The request was routed by slot ranges that a split has changed since. It had no effect. */
public final class SlotsMovedException extends ReplicationException {
  private static final long serialVersionUID = 1L;

  public SlotsMovedException(String group) {
    super("the slots of " + group + " have changed");
  }

  /** Whether {@code failure} is, or directly wraps, this exception. */
  public static boolean isCauseOf(Throwable failure) {
    return failure instanceof SlotsMovedException
        || failure.getCause() instanceof SlotsMovedException;
  }

  @Override
  public boolean certainlyNotApplied() {
    return true;
  }
}
