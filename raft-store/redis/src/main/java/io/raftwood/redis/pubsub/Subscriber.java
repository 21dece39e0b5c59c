package io.raftwood.redis.pubsub;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * One client of {@link PubSub}, with the messages that wait for it. Thread-safe; no method blocks.
 * Its futures complete on another thread, or are complete on return.
 */
public final class Subscriber implements AutoCloseable {
  /** The backlog size beyond which a subscriber is closed. */
  static final long BACKLOG_BYTES_MAX = 32 << 20;

  /** As in Redis, a message counts for its receiver with about the bytes that are sent. */
  private static final int FRAMING_BYTES = 48;

  private final PubSub node;
  private final String user;
  private final Runnable wake;
  private final Runnable closed;

  /** Guarded by the lock of {@link #node}; the fields below, by this object's. */
  private final Map<Topic, Membership> memberships = new TreeMap<>();

  private Deque<Waiting> backlog = new ArrayDeque<>(0);
  private long backlogBytes;
  private boolean ended;

  /** A message in the backlogs of its topic's subscribers. */
  record Waiting(Delivery delivery, PubSubMemory.Share share) {
    long bytes() {
      return delivery.length() + FRAMING_BYTES;
    }
  }

  Subscriber(PubSub node, String user, Runnable wake, Runnable closed) {
    this.node = node;
    this.user = user;
    this.wake = wake;
    this.closed = closed;
  }

  /**
   * Subscribes. Every message that is committed after the future has completed is delivered.
   *
   * @throws io.raftwood.redis.RedisSyntaxException when a name is too long, or the node has no
   *     capacity for the subscriptions
   */
  public CompletableFuture<Void> subscribe(Collection<Topic> topics) {
    return node.subscribe(this, topics, Optional.empty());
  }

  /**
   * Like {@link #subscribe(Collection)}, but is undone and fails with a {@code
   * ReplicationException} unless the groups apply it within {@code patience}.
   */
  public CompletableFuture<Void> subscribe(Collection<Topic> topics, Duration patience) {
    return node.subscribe(this, topics, Optional.of(patience));
  }

  /**
   * Unsubscribes. The future completes when the last message of those topics has arrived here, or
   * else after {@code patience}; none arrives later.
   */
  public CompletableFuture<Void> unsubscribe(Collection<Topic> topics, Duration patience) {
    return node.unsubscribe(this, topics, patience);
  }

  public synchronized int waiting() {
    return backlog.size();
  }

  /** The next message, without removing it. */
  public synchronized Optional<Delivery> peek() {
    return Optional.ofNullable(backlog.peek()).map(Waiting::delivery);
  }

  /** Takes the next message. */
  public synchronized Optional<Delivery> poll() {
    Waiting next = backlog.poll();
    if (next == null) {
      return Optional.empty();
    }
    backlogBytes -= next.bytes();
    next.share().release();
    if (backlog.isEmpty()) {
      // A deque never shrinks.
      backlog = new ArrayDeque<>(0);
    }
    return Optional.of(next.delivery());
  }

  /** Ends all subscriptions, and drops the messages that wait. */
  @Override
  public void close() {
    node.remove(this);
  }

  String user() {
    return user;
  }

  Map<Topic, Membership> memberships() {
    return memberships;
  }

  synchronized long backlogBytes() {
    return backlogBytes;
  }

  synchronized boolean isEnded() {
    return ended;
  }

  /** Queues a message; false if the subscriber is closed or its backlog is full. */
  boolean offer(Waiting waiting) {
    boolean first;
    synchronized (this) {
      if (ended || backlogBytes + waiting.bytes() > BACKLOG_BYTES_MAX) {
        return false;
      }
      first = backlog.isEmpty();
      waiting.share().hold();
      backlog.add(waiting);
      backlogBytes += waiting.bytes();
    }
    if (first) {
      wake.run();
    }
    return true;
  }

  /** Drops the backlog, and rejects further subscriptions. */
  synchronized void end() {
    ended = true;
    while (!backlog.isEmpty()) {
      poll();
    }
  }

  /** Tells the client that the node has closed it. */
  void tellClosed() {
    closed.run();
  }
}
