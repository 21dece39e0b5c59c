package io.raftwood.server.redis.session;

import io.raftwood.cluster.user.Role;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.memory.ByteBudget;
import io.raftwood.redis.pubsub.Delivery;
import io.raftwood.redis.pubsub.PubSub;
import io.raftwood.redis.pubsub.Subscriber;
import io.raftwood.redis.pubsub.Topic;
import io.raftwood.redis.pubsub.Topic.Kind;
import io.raftwood.server.redis.resp.ReplyWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Function;

/**
 * One connection's confirmed subscriptions, and the delivery of messages and of the lines of {@code
 * MONITOR} to its output. Confined to the connection's I/O thread, except for {@link #count} and
 * {@link #monitors}.
 */
public final class Subscriptions {
  /** Above this output size, messages stay queued, where all receivers share one copy. */
  private static final int OUTPUT_BYTES_MAX = 16 << 10;

  private final Session session;
  private final ClientTracking tracking;
  private final SentinelAnnouncements sentinel = new SentinelAnnouncements();

  /** A tree, because a hash table would not shrink when subscriptions end. */
  private final Set<Topic> topics = new TreeSet<>();

  private final AtomicIntegerArray counts = new AtomicIntegerArray(Kind.values().length);
  private Optional<Subscriber> subscriber = Optional.empty();
  private volatile Optional<MonitorQueue> monitor = Optional.empty();
  private Runnable resume = () -> {};

  /** Whether a subscription waits for its confirmation, which its messages must not overtake. */
  private boolean confirming;

  /** The channels of the user when {@link #topics} were last checked. */
  private ChannelSet checked = ChannelSet.ALL;

  /** How many messages have to leave before {@link #flushed} completes. */
  private int toFlush;

  private boolean flushBlocked;

  private CompletableFuture<Void> flushed = CompletableFuture.completedFuture(null);

  Subscriptions(Session session) {
    this.session = session;
    this.tracking = new ClientTracking(session, () -> later(resume));
  }

  ClientTracking tracking() {
    return tracking;
  }

  /** Has {@code task} run on the I/O thread whenever there may be something to {@link #write}. */
  public void onMessage(Runnable task) {
    resume = task;
  }

  public SentinelAnnouncements sentinel() {
    return sentinel;
  }

  public int count(Kind kind) {
    return counts.get(kind.ordinal());
  }

  public int count() {
    return count(Kind.CHANNEL) + count(Kind.PATTERN) + count(Kind.SHARD);
  }

  public boolean has(Topic topic) {
    return topics.contains(topic);
  }

  public List<Topic> all() {
    return List.copyOf(topics);
  }

  /** Adds {@code topic}, at the moment its confirmation is written. */
  public void add(Topic topic) {
    confirming = false;
    counts.addAndGet(topic.kind().ordinal(), topics.add(topic) ? 1 : 0);
  }

  /** Removes {@code topic}, at the moment its confirmation is written. */
  public void remove(Topic topic) {
    counts.addAndGet(topic.kind().ordinal(), topics.remove(topic) ? -1 : 0);
  }

  /** Makes the client a monitor; {@code ended} runs when it is none any more. */
  public MonitorQueue monitor(Runnable ended) {
    monitor = Optional.of(new MonitorQueue(() -> later(resume), ended));
    return monitor.get();
  }

  public boolean monitors() {
    return monitor.isPresent();
  }

  /** Ends all subscriptions at once. */
  public void clear() {
    monitor.ifPresent(MonitorQueue::close);
    monitor = Optional.empty();
    all().forEach(this::remove);
    subscriber.ifPresent(Subscriber::close);
    subscriber = Optional.empty();
    toFlush = 0;
    completeFlush();
  }

  /** Subscribes at {@code node}. Unless that fails, {@link #add} has to follow. */
  public CompletableFuture<Void> join(
      PubSub node, Function<Subscriber, CompletableFuture<Void>> how) {
    if (subscriber.isEmpty()) {
      subscriber =
          Optional.of(
              node.subscriber(session.userName(), () -> later(resume), () -> later(this::end)));
    }
    CompletableFuture<Void> applied = how.apply(subscriber.get());
    confirming = true;
    return applied.exceptionallyComposeAsync(
        failure -> {
          // Some groups may have sent messages, which must not be attributed to a later attempt.
          confirming = false;
          return flush().thenCompose(done -> applied);
        },
        session.executor());
  }

  /** Unsubscribes. Completes when the last message of {@code ended} is in the output. */
  public CompletableFuture<Void> leave(List<Topic> ended, Duration patience) {
    if (subscriber.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    return subscriber
        .get()
        .unsubscribe(ended, patience)
        .thenComposeAsync(done -> flush(), session.executor());
  }

  private CompletableFuture<Void> flush() {
    toFlush = subscriber.map(Subscriber::waiting).orElse(0);
    if (toFlush > 0) {
      flushed = new CompletableFuture<>();
      later(resume);
    }
    return flushed;
  }

  /** Whether a reply waits for the client to read the messages before it. */
  public boolean isFlushBlocked() {
    return flushBlocked;
  }

  private void completeFlush() {
    flushBlocked = false;
    CompletableFuture<Void> done = flushed;
    if (!done.isDone()) {
      later(() -> done.complete(null));
    }
  }

  private void later(Runnable task) {
    session.executor().execute(task);
  }

  /** A client notices that it misses messages only if its connection closes. */
  private void end() {
    session.end();
    clear();
    later(resume);
  }

  /** Whether {@link #write} would pass a message to an empty output. */
  public boolean hasMessage(ByteBudget replies) {
    return hasLine() || hasDelivery(replies);
  }

  private boolean hasLine() {
    return monitors() && !session.isEnded() && monitor.get().size() > 0;
  }

  private void writeLines(ReplyWriter out) {
    if (!session.user().may(Role.ADMIN)) {
      end();
    }
    while (out.held() < OUTPUT_BYTES_MAX && hasLine()) {
      out.status(monitor.orElseThrow().take());
    }
  }

  private boolean hasDelivery(ByteBudget replies) {
    return subscriber
        .flatMap(Subscriber::peek)
        .filter(next -> !session.isEnded() && (!confirming || has(next.topic())))
        .filter(next -> next.length() <= OUTPUT_BYTES_MAX || replies.isHalfFree())
        .isPresent();
  }

  /** Passes messages to {@code out}; ends the connection if its user has lost a subscription. */
  public void write(ReplyWriter out, ByteBudget replies) {
    if (monitors()) {
      writeLines(out);
    }
    if (subscriber.isEmpty()) {
      return;
    }
    ChannelSet channels = session.user().channels();
    endIfForbidden(channels);
    DatabaseSet databases = session.user().databases();
    while (out.held() < OUTPUT_BYTES_MAX && hasDelivery(replies)) {
      subscriber
          .flatMap(Subscriber::poll)
          .filter(next -> has(next.topic()))
          .filter(next -> next.reaches(databases, channels))
          .ifPresent(next -> push(next, out));
      if (toFlush > 0 && --toFlush == 0) {
        completeFlush();
      }
    }
    flushBlocked = toFlush > 0;
  }

  private void endIfForbidden(ChannelSet channels) {
    if (!session.user().may(Role.READ) && (confirming || !topics.isEmpty())) {
      end();
    } else if (!confirming && !channels.equals(checked)) {
      checked = channels;
      if (!areAllowed(topics, channels)) {
        end();
      }
    }
  }

  /** Sentinel's topics are open to all. One is {@code *}, so each message is checked too. */
  public static boolean areAllowed(Collection<Topic> topics, ChannelSet channels) {
    return topics.stream()
        .allMatch(topic -> topic.isIn(channels) || SentinelAnnouncements.isOfSentinel(topic));
  }

  public static void push(Delivery message, ReplyWriter out) {
    Topic topic = message.topic();
    out.push(topic.isPattern() ? 4 : 3);
    out.bulk(prefix(topic.kind()) + "message");
    if (topic.isPattern()) {
      out.bulk(topic.name());
    }
    out.bulk(message.channel());
    out.bulk(message.payload());
  }

  public static String prefix(Kind kind) {
    return switch (kind) {
      case CHANNEL -> "";
      case PATTERN -> "p";
      case SHARD -> "s";
    };
  }
}
