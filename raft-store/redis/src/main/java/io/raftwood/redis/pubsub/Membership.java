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

  /** Completes when all groups have applied the subscription; after {@link #leave}, its end. */
  CompletableFuture<Void> applied() {
    return applied;
  }

  /** Marks the subscription to be ended by the next update that includes it. */
  void leave() {
    applied = new CompletableFuture<>();
  }

  /** Stops delivery before the end of the subscription is applied. */
  void mute() {
    muted = true;
  }

  boolean hasBegun() {
    return from != NEVER;
  }

  boolean hasEnded() {
    return until != NEVER;
  }

  /** Records that update {@code serial} begins the subscription or, if it has begun, ends it. */
  void changeAt(long serial) {
    if (hasBegun()) {
      until = serial;
    } else {
      from = serial;
    }
  }

  /** Whether the subscription gets a message that follows update {@code serial} in its group. */
  boolean isActiveAfter(long serial) {
    return from <= serial && serial < until && !muted;
  }
}
