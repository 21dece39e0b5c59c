package io.raftwood.raft.jraft.patch;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * In JRaft 1.4.1 two voters that grant each other a pre-vote both stand for election, and nobody
 * wins it. The slower the machines, the more often that happens. Here the one with the higher
 * address lets the other go first. Thread-safe.
 */
final class SplitVotes {
  private final String self;
  private final LongSupplier nanoClock;
  private long term = -1;
  private long untilNanos;

  SplitVotes(String self, LongSupplier nanoClock) {
    this.self = self;
    this.nanoClock = nanoClock;
  }

  /**
   * This replica has granted {@code rival} a pre-vote for {@code nextTerm}. It waits once for each
   * term, and no longer than a lost election would take: the rival may never get the reply.
   */
  synchronized void granted(String rival, long nextTerm, int electionTimeoutMillis) {
    if (rival.compareTo(self) < 0 && nextTerm > term) {
      term = nextTerm;
      untilNanos =
          nanoClock.getAsLong()
              + TimeUnit.MILLISECONDS.toNanos(ElectionTimer.electionMillis(electionTimeoutMillis));
    }
  }

  /** Whether this replica leaves the election for {@code nextTerm} to a rival, for now. */
  synchronized boolean yields(long nextTerm) {
    return nextTerm == term && nanoClock.getAsLong() - untilNanos < 0;
  }
}
