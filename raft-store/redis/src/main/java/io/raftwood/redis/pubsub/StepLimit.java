package io.raftwood.redis.pubsub;

import java.util.function.LongConsumer;

/** Counts the steps of matching patterns, and ends it beyond a limit. For one thread. */
public final class StepLimit implements LongConsumer {
  private final int limit;
  private long taken;

  /** The limit was passed. */
  public static final class ExceededException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ExceededException() {
      super("too many steps", null, false, false);
    }
  }

  public StepLimit(int limit) {
    this.limit = limit;
  }

  @Override
  public void accept(long steps) {
    taken += steps;
    if (taken > limit) {
      throw new ExceededException();
    }
  }

  public long taken() {
    return taken;
  }
}
