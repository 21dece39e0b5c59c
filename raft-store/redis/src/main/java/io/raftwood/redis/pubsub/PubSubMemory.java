package io.raftwood.redis.pubsub;

import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.MemoryPlan;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The heap accounting of a node's subscriptions and undelivered messages. Thread-safe. */
final class PubSubMemory {
  static final long SUBSCRIPTIONS_BYTES_MAX = MemoryPlan.SUBSCRIPTIONS.bytes();

  /** The limit on undelivered messages, each counted once however many subscribers it has. */
  static final long BACKLOG_BYTES_MAX = MemoryPlan.MESSAGE_BACKLOG.bytes();

  /** A message's overhead per topic, in addition to its channel and payload. */
  private static final int MESSAGE_OVERHEAD = 128;

  private static final int SUBSCRIPTION_OVERHEAD = 448;

  /** A message's overhead in the queue of one subscriber. */
  private static final int PLACE_BYTES = 8;

  private final AtomicLong subscriptions = new AtomicLong();
  private final AtomicLong backlog = new AtomicLong();
  private volatile ByteBudget account = new ByteBudget(Long.MAX_VALUE);

  /** One message, which is counted until its last receiver has taken it. */
  final class Share {
    private final AtomicInteger holders = new AtomicInteger(1);
    private long bytes;

    /** Starts with one reference, which the dispatcher holds while it finds the receivers. */
    Share(long length, int topics) {
      bytes = length + (long) topics * MESSAGE_OVERHEAD;
    }

    /** Adds a receiver's reference. */
    void hold() {
      holders.incrementAndGet();
      bytes += PLACE_BYTES;
    }

    /** Charges the backlog and drops the dispatcher's reference, once all receivers are found. */
    void seal() {
      add(backlog, bytes);
      release();
    }

    void release() {
      if (holders.decrementAndGet() == 0) {
        add(backlog, -bytes);
      }
    }
  }

  static long of(Topic subscription) {
    return (long) subscription.name().length() + SUBSCRIPTION_OVERHEAD;
  }

  void accountIn(ByteBudget other) {
    account = other;
  }

  /** Subscriptions take {@code bytes} more, or less. */
  void addSubscriptions(long bytes) {
    add(subscriptions, bytes);
  }

  long subscriptions() {
    return subscriptions.get();
  }

  long backlog() {
    return backlog.get();
  }

  private void add(AtomicLong part, long bytes) {
    part.addAndGet(bytes);
    account.adjust(bytes);
  }
}
