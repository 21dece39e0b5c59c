package io.raftwood.server.redis.connection;

/**
 * How much may wait of one connection: little, if there are thousands, so that clients that send
 * much and take no replies cannot fill the heap together. Calls take many times the bytes that they
 * arrive in.
 *
 * @param connections how many there are now
 */
public record ConnectionQuota(long connections) {
  private static final int CALLS_BYTES = 16 << 20;
  private static final int REPLIES_BYTES = 64 << 20;
  private static final int LEAST_BYTES = 4 << 10;

  /** Nothing more is read from the client while so much of it waits. */
  public int callBytes() {
    return even(CALLS_BYTES);
  }

  /** Nothing more is carried out while so much waits for the client. */
  public int replyBytes() {
    return even(REPLIES_BYTES);
  }

  /** So much is read at once. */
  public int inputBytes() {
    return callBytes() / 4;
  }

  private int even(int all) {
    return (int) Math.max(LEAST_BYTES, all / Math.max(1, connections));
  }
}
