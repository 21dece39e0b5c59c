package io.raftwood.redis.blocking;

import io.raftwood.redis.RedisReply;
import java.util.Optional;

/**
 * The result of a {@link BlockedCall}.
 *
 * @param reply empty if the connection is to be closed without one
 * @param receipt has to be told what became of the reply
 * @param waitEndNanos when it stopped waiting, in the scale of {@link System#nanoTime}
 */
public record BlockingReply(
    Optional<RedisReply> reply, Optional<Receipt> receipt, long waitEndNanos) {
  /** Holds what a call has taken. One of its methods has to be called, once. */
  public static final class Receipt {
    private final NodeReceipts receipts;
    private final long serial;
    private final long revision;

    Receipt(NodeReceipts receipts, long serial, long revision) {
      this.receipts = receipts;
      this.serial = serial;
      this.revision = revision;
    }

    /** The whole reply was written to the client's socket. */
    public void delivered() {
      receipts.delivered(serial, revision);
    }

    /** The reply will never be delivered. */
    public void putBack() {
      receipts.putBack(serial);
    }
  }
}
