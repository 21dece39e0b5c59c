package io.raftwood.raft.queue;

/**
 * Whether delaying a batch has lately brought further requests. Clients that pause between their
 * requests look closed-loop while they are few, but do not return in time. Not thread-safe.
 */
final class DelayCredit {
  /** Without credit, one of so many batches is delayed all the same, to notice a change. */
  static final int PROBE_EVERY = 16;

  private static final int MAX = 8;

  /** A delay that brings a request earns 1, so three of four have to. */
  private static final int LOST = 3;

  private int credit = MAX / 2;
  private int refusals;

  /** The requests with which the present delay began; 0 if there is none. */
  private int requestsAtFirst;

  /** Whether a batch of so many {@code requests} may be delayed; if so, it is. */
  boolean allows(int requests) {
    refusals = credit > 0 ? 0 : (refusals + 1) % PROBE_EVERY;
    requestsAtFirst = refusals == 0 ? requests : 0;
    return refusals == 0;
  }

  /** A batch leaves with so many {@code requests}. */
  void leaves(int requests) {
    if (requestsAtFirst > 0) {
      credit = Math.max(0, Math.min(MAX, credit + (requests > requestsAtFirst ? 1 : -LOST)));
      requestsAtFirst = 0;
    }
  }
}
