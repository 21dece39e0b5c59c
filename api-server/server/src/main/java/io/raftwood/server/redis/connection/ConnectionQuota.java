package io.raftwood.server.redis.connection;

import io.raftwood.memory.MemoryPlan;

/**
 * A connection's share of the memory for queued requests and replies. It is small with thousands of
 * connections, so that clients that send much and read nothing cannot fill the heap together.
 * Parsed requests take many times their size on the wire.
 *
 * @param connections the current number
 */
public record ConnectionQuota(long connections) {
  private static final int CALLS_BYTES = Math.toIntExact(MemoryPlan.PIPELINED_COMMANDS.bytes());
  private static final int REPLIES_BYTES = Math.toIntExact(MemoryPlan.PIPELINED_REPLIES.bytes());
  private static final int LEAST_BYTES = 4 << 10;

  /** Reading from the client pauses while this many bytes of requests are queued. */
  public int callBytes() {
    return even(CALLS_BYTES);
  }

  /** Execution pauses while this many bytes of replies are unsent. */
  public int replyBytes() {
    return even(REPLIES_BYTES);
  }

  /** The size of one read from the socket. */
  public int inputBytes() {
    return callBytes() / 4;
  }

  private int even(int all) {
    return (int) Math.max(LEAST_BYTES, all / Math.max(1, connections));
  }
}
