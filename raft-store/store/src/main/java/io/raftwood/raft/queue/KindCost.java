package io.raftwood.raft.queue;

import java.util.Optional;

/**
 * How long one kind of command takes to apply: a moving average over the entries that had it. The
 * apply thread measures, and any thread reads.
 */
final class KindCost {
  private static final long UNKNOWN = -1;

  private volatile long nanos = UNKNOWN;
  private volatile Optional<KindCost> prior;
  private long sampledNanos;
  private int samples;

  /** A cost that {@code prior} stands in for until it is measured; without one, a whole turn. */
  KindCost(Optional<KindCost> prior) {
    this.prior = prior;
  }

  long nanos() {
    long known = nanos;
    return known != UNKNOWN ? known : prior.map(KindCost::nanos).orElse(FairQueue.TURN_NANOS);
  }

  boolean isKnown() {
    return nanos != UNKNOWN;
  }

  /** Another command of this kind has come. A burst is not guessed at: its first one goes alone. */
  void recurs() {
    if (!isKnown()) {
      prior = Optional.empty();
    }
  }

  /** A prior that begins at a whole turn, which each cheap entry halves. */
  static KindCost slowStart() {
    KindCost cost = new KindCost(Optional.empty());
    cost.nanos = FairQueue.TURN_NANOS;
    return cost;
  }

  void sample(long took) {
    sampledNanos += took;
    samples++;
    if (!isKnown()) {
      prior.ifPresent(guess -> guess.sample(took));
    }
  }

  /** Takes in the samples of one entry by their mean, in which a pause of the JVM counts little. */
  void learn() {
    if (samples == 0) {
      return;
    }
    prior.ifPresent(KindCost::learn);
    long mean = sampledNanos / samples;
    nanos = isKnown() ? (nanos() + mean) / 2 : mean;
    sampledNanos = 0;
    samples = 0;
  }
}
