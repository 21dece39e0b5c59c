package io.raftwood.routing;

import io.raftwood.peer.LargeResponseBudget;
import io.raftwood.raft.AdmissionBudget;
import io.raftwood.raft.failure.OverloadedException;

/**
 * The long answers to queries that other nodes have sent, and that wait for the thread of their
 * request: the network may bring them faster than that thread encodes them. Thread-safe.
 */
final class ReceivedResponseBudget {
  /** Two of the longest values and what is sent around them. */
  private static final int BYTES_MAX = 65 << 20;

  private final AdmissionBudget budget = new AdmissionBudget(BYTES_MAX);

  /**
   * Counts {@code reply} until {@link #taken}.
   *
   * @throws OverloadedException when there is no room: then it is dropped
   */
  ForwardReply.Result admit(ForwardReply.Result reply) {
    int bytes = reply.result().length();
    if (LargeResponseBudget.count(bytes) && !budget.tryAcquire(bytes)) {
      throw new OverloadedException("too many large responses are queued");
    }
    return reply;
  }

  /** The thread has got to an answer of {@code bytes}. */
  void taken(int bytes) {
    if (LargeResponseBudget.count(bytes)) {
      budget.release(bytes);
    }
  }
}
