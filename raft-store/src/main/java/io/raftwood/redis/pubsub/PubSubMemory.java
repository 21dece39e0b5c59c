package io.raftwood.redis.pubsub;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** What a node's subscriptions and undelivered messages take of the heap. Thread-safe. */
final class PubSubMemory {
  /** For about 100,000 subscriptions. */
  static final long SUBSCRIPTIONS_BYTES_MAX = 48 << 20;

  /** For the messages that wait, whatever the number of subscribers that they wait for. */
  static final long BACKLOG_BYTES_MAX = 64 << 20;

  /** What a message takes for each topic, beside its channel and payload. */
  private static final int MESSAGE_OVERHEAD = 128;

  private static final int SUBSCRIPTION_OVERHEAD = 448;

  /** What a message takes in the queue of one subscriber. */
  private static final int PLACE_BYTES = 8;

  private final AtomicLong subscriptions = new AtomicLong();
  private final AtomicLong backlog = new AtomicLong();
  private volatile LongConsumer account = bytes -> {};

  /** One message, which is counted until its last receiver has taken it. */
  final class Share {
    private final AtomicInteger holders = new AtomicInteger(1);
    private long bytes;

    /** Held by its maker, who has yet to find the receivers. */
    Share(long length, int topics) {
      bytes = length + (long) topics * MESSAGE_OVERHEAD;
    }

    /** Another receiver holds it. */
    void hold() {
      holders.incrementAndGet();
      bytes += PLACE_BYTES;
    }

    /** All receivers are found: the maker lets go. */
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

  void accountIn(LongConsumer other) {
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
    account.accept(bytes);
  }
}
