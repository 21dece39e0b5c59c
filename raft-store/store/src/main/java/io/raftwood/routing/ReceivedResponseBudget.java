package io.raftwood.routing;

import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.MemoryPlan;
import io.raftwood.peer.LargeResponseBudget;
import io.raftwood.raft.failure.OverloadedException;

/**
 * The memory budget for large query replies from other nodes that wait for their request's thread:
 * the network may deliver them faster than that thread encodes them. Thread-safe.
 */
final class ReceivedResponseBudget {

  private final ByteBudget budget = new ByteBudget(MemoryPlan.RECEIVED_RESPONSES.bytes());

  /**
   * Counts {@code reply} until {@link #taken}.
   *
   * @throws OverloadedException when the budget is exhausted; the reply is dropped
   */
  ForwardReply.Result admit(ForwardReply.Result reply) {
    int bytes = reply.result().length();
    if (LargeResponseBudget.count(bytes) && !budget.tryAcquireLarge(bytes)) {
      throw new OverloadedException("too many large responses are queued");
    }
    return reply;
  }

  /** Releases the budget of a reply of {@code bytes}. */
  void taken(int bytes) {
    if (LargeResponseBudget.count(bytes)) {
      budget.release(bytes);
    }
  }
}
