package io.raftwood.redis.pubsub;

import java.util.concurrent.CompletableFuture;

/**
 * One subscription. In each group it lasts from one update of the node to another. Guarded by the
 * lock of {@link PubSub}.
 */
final class Membership {
  private static final long NEVER = Long.MAX_VALUE;

  private final Subscriber subscriber;
  private final Topic topic;
  private long from = NEVER;
  private long until = NEVER;
  private boolean muted;
  private CompletableFuture<Void> applied = new CompletableFuture<>();

  Membership(Subscriber subscriber, Topic topic) {
    this.subscriber = subscriber;
    this.topic = topic;
  }

  Subscriber subscriber() {
    return subscriber;
  }

  Topic topic() {
    return topic;
  }

  /** Completes when all groups have applied its beginning; after {@link #leave}, its end. */
  CompletableFuture<Void> applied() {
    return applied;
  }

  /** The next update that has it ends it. */
  void leave() {
    applied = new CompletableFuture<>();
  }

  /** It gets no more messages, although its end is not applied yet. */
  void mute() {
    muted = true;
  }

  /** Whether an update has begun it. */
  boolean hasBegun() {
    return from != NEVER;
  }

  /** Whether an update has ended it. */
  boolean hasEnded() {
    return until != NEVER;
  }

  /** The update {@code serial} begins it, or else ends it. */
  void changeAt(long serial) {
    if (hasBegun()) {
      until = serial;
    } else {
      from = serial;
    }
  }

  /** Whether it gets a message that follows the update {@code serial} in its group. */
  boolean isActiveAfter(long serial) {
    return from <= serial && serial < until && !muted;
  }
}
