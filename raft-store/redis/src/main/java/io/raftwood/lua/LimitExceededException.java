package io.raftwood.lua;

/** Ends a run that has used up its {@link Budget}. A script cannot catch it. */
public final class LimitExceededException extends RuntimeException {
  /** The limit that was exceeded. */
  public enum Limit {
    STEPS,
    BYTES
  }

  private final Limit limit;

  LimitExceededException(Limit limit, long allowed) {
    super(
        "the script exceeded its limit of "
            + allowed
            + (limit == Limit.STEPS ? " steps" : " allocated bytes"),
        null,
        false,
        false);
    this.limit = limit;
  }

  public Limit limit() {
    return limit;
  }
}
