package io.raftwood.redis.pubsub;

import io.raftwood.change.Event;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.change.Message;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.pubsub.SubscriptionCommand.Count;
import io.raftwood.redis.pubsub.TopicIndex.Dispatch;
import io.raftwood.watch.EventFeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The subscribers of one node. It tells all data groups how many there are for each topic, and
 * gives them the messages that the groups commit. Without subscribers it does nothing. Thread-safe;
 * no method blocks.
 */
public final class PubSub {
  /** The size at which an update takes no further subscriptions. */
  private static final int UPDATE_BYTES = 512 << 10;

  private final Node node;
  private final PubSubMemory memory = new PubSubMemory();
  private final TopicIndex index = new TopicIndex(memory);
  private final Set<Subscriber> subscribers = new HashSet<>();

  /** Subscriptions whose beginning or end waits for an update, in their order. */
  private final Set<Membership> unsent = new LinkedHashSet<>();

  private final Map<Reason, Long> closed = new EnumMap<>(Reason.class);
  private Optional<Registration> registration = Optional.empty();

  /** The subscriptions of the update in flight. */
  private Optional<Map<Membership, CompletableFuture<Void>>> sent = Optional.empty();

  private long sentNanos;
  private long serial;
  private long delivered;

  /**
   * The node's services that pub/sub uses.
   *
   * @param life as in {@link Holder}
   * @param timer for short tasks
   */
  public record Node(
      String name,
      LongSupplier life,
      KvGroups groups,
      GroupClient client,
      EventFeed feed,
      ScheduledExecutorService timer) {}

  /** Why the node has closed a subscriber. */
  public enum Reason {
    /** The subscriber's backlog was too large. */
    SLOW,
    /** One of its patterns took too long to match. */
    PATTERN,
    /** The node has missed messages. */
    GAP,
    /** The node has been out of touch with the others for too long. */
    DROPPED
  }

  /**
   * The pub/sub statistics of this node.
   *
   * @param subscribers that have a subscription
   * @param topics how many different ones they have, by kind
   * @param backlogBytes of the messages that wait for them
   * @param delivered messages since the start, one for each receiver
   * @param closed subscribers that the node has closed since then
   */
  public record Figures(
      long subscribers,
      Map<Topic.Kind, Integer> topics,
      long backlogBytes,
      long delivered,
      Map<Reason, Long> closed) {}

  public PubSub(Node node) {
    this.node = node;
    Stream.of(Reason.values()).forEach(reason -> closed.put(reason, 0L));
  }

  /** Reports memory use to an external budget. Call it before the first subscription. */
  public void accountIn(ByteBudget account) {
    memory.accountIn(account);
  }

  /**
   * A new subscriber. The callbacks run on any thread, under a lock: they may only hand a task to
   * another thread.
   *
   * @param user whose quota its patterns count against
   * @param wake runs when a message arrives and none was waiting
   * @param ended runs when the node has closed the subscriber, which would else miss a message
   */
  public Subscriber subscriber(String user, Runnable wake, Runnable ended) {
    return new Subscriber(this, user, wake, ended);
  }

  /** Whether an update has been in flight for longer than {@code time}. */
  public synchronized boolean isStalled(Duration time) {
    return sent.isPresent() && System.nanoTime() - sentNanos > time.toNanos();
  }

  public synchronized Figures figures() {
    Map<Topic.Kind, Integer> topics = new EnumMap<>(Topic.Kind.class);
    for (Topic.Kind kind : Topic.Kind.values()) {
      topics.put(kind, index.topics(kind));
    }
    long listening = subscribers.stream().filter(each -> !each.memberships().isEmpty()).count();
    return new Figures(listening, topics, memory.backlog(), delivered, Map.copyOf(closed));
  }

  synchronized CompletableFuture<Void> subscribe(
      Subscriber subscriber, Collection<Topic> topics, Optional<Duration> patience) {
    List<Topic> added =
        topics.stream()
            .map(Topic::checked)
            .filter(topic -> !subscriber.memberships().containsKey(topic))
            .distinct()
            .toList();
    if (added.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    if (subscriber.isEnded() || node.groups().groups().isEmpty()) {
      return CompletableFuture.failedFuture(unavailable());
    }
    index.requireCapacity(subscriber.user(), added);
    subscribers.add(subscriber);
    List<Membership> members = added.stream().map(topic -> join(subscriber, topic)).toList();
    CompletableFuture<Void> applied = members.getLast().applied();
    patience.ifPresent(time -> unlessDone(applied, time, () -> giveUp(members, applied)));
    sendNext();
    return applied;
  }

  private Membership join(Subscriber subscriber, Topic topic) {
    Membership member = new Membership(subscriber, topic);
    subscriber.memberships().put(topic, member);
    index.add(member);
    unsent.add(member);
    return member;
  }

  private void giveUp(List<Membership> members, CompletableFuture<Void> applied) {
    synchronized (this) {
      members.forEach(Membership::mute);
      members.forEach(this::leave);
      sendNext();
    }
    applied.completeExceptionally(unavailable());
  }

  private static GroupUnavailableException unavailable() {
    return new GroupUnavailableException("not every data group has taken the subscription");
  }

  synchronized CompletableFuture<Void> unsubscribe(
      Subscriber subscriber, Collection<Topic> topics, Duration patience) {
    List<Membership> members = new ArrayList<>();
    for (Topic topic : topics) {
      Optional.ofNullable(subscriber.memberships().get(topic))
          .filter(this::leave)
          .ifPresent(members::add);
    }
    if (members.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> applied = members.getLast().applied();
    unlessDone(
        applied,
        patience,
        () -> {
          synchronized (this) {
            members.forEach(Membership::mute);
          }
          applied.complete(null);
        });
    sendNext();
    return applied;
  }

  /** Removes a subscription, and returns whether an update has to end it. */
  private boolean leave(Membership member) {
    if (!member.subscriber().memberships().remove(member.topic(), member)) {
      return false;
    }
    if (member.hasBegun()) {
      member.leave();
      unsent.add(member);
    } else {
      unsent.remove(member);
      index.remove(member);
    }
    return member.hasBegun();
  }

  /** Futures complete on the timer's one thread, so {@code task} does not race with that. */
  private void unlessDone(CompletableFuture<Void> future, Duration time, Runnable task) {
    Runnable late =
        () -> {
          if (!future.isDone()) {
            task.run();
          }
        };
    Future<?> alarm = node.timer().schedule(late, time.toNanos(), TimeUnit.NANOSECONDS);
    future.whenComplete((done, failure) -> alarm.cancel(false));
  }

  synchronized void remove(Subscriber subscriber) {
    end(subscriber);
    sendNext();
  }

  private void end(Subscriber subscriber) {
    List.copyOf(subscriber.memberships().values()).forEach(this::leave);
    subscribers.remove(subscriber);
    subscriber.end();
  }

  private void close(Subscriber subscriber, Reason reason) {
    if (!subscriber.isEnded()) {
      end(subscriber);
      closed.merge(reason, 1L, Long::sum);
      subscriber.tellClosed();
    }
  }

  private void sendNext() {
    if (sent.isEmpty() && !unsent.isEmpty()) {
      send();
    }
  }

  private void send() {
    serial++;
    Map<Membership, CompletableFuture<Void>> members = new HashMap<>();
    Map<Topic, Count> counts = new LinkedHashMap<>();
    long bytes = 0;
    for (Iterator<Membership> all = unsent.iterator(); all.hasNext() && bytes < UPDATE_BYTES; ) {
      Membership member = all.next();
      all.remove();
      members.put(member, member.applied());
      counts.put(member.topic(), new Count(member.topic(), index.change(member, serial)));
      bytes += PubSubMemory.of(member.topic());
    }
    sent = Optional.of(members);
    sentNanos = System.nanoTime();
    if (registration.isEmpty()) {
      registration = Optional.of(new Registration(this, node, serial));
    }
    registration.get().send(serial, List.copyOf(counts.values()));
  }

  /** All groups have applied the update in flight. */
  void applied() {
    Map<Membership, CompletableFuture<Void>> members = sent.orElseThrow();
    sent = Optional.empty();
    members.keySet().stream().filter(Membership::hasEnded).forEach(index::remove);
    if (index.isEmpty()) {
      unregister();
    } else {
      registration.orElseThrow().readKeyEvents(index.wantsNotifications());
      sendNext();
    }
    node.timer().execute(() -> members.values().forEach(future -> future.complete(null)));
  }

  private void unregister() {
    registration.ifPresent(Registration::close);
    registration = Optional.empty();
  }

  /** The node is out of touch with the others, who may have dropped its subscriptions. */
  public synchronized void cutOff() {
    if (subscribers.stream().anyMatch(each -> !each.memberships().isEmpty())) {
      closeAll(Reason.DROPPED);
    }
  }

  /**
   * Closes all subscribers that may have been due a notification of an event with one of {@code
   * names}.
   */
  void missedKeyEvents(Set<EventName> names) {
    index
        .members(KeyspaceNotifications.mayHear(names))
        .forEach(member -> close(member.subscriber(), Reason.GAP));
    sendNext();
  }

  /** Closes all subscribers that have a subscription, and has the groups forget them. */
  void closeAll(Reason reason) {
    Throwable failure = unavailable();
    List<Membership> all = index.all();
    List<CompletableFuture<Void>> waiting = new ArrayList<>();
    sent.ifPresent(members -> waiting.addAll(members.values()));
    unsent.forEach(member -> waiting.add(member.applied()));
    all.forEach(member -> close(member.subscriber(), reason));
    index.all().forEach(index::remove);
    unsent.clear();
    sent = Optional.empty();
    unregister();
    node.timer().execute(() -> waiting.forEach(future -> future.completeExceptionally(failure)));
    send();
  }

  /** Passes on an event that follows the node's update {@code after} in its group. */
  void deliver(Event event, long after) {
    Map<Subscriber, Reason> failed = new HashMap<>();
    if (event instanceof Message message) {
      Topic.Kind kind =
          message.scope() == Message.Scope.SHARDED ? Topic.Kind.SHARD : Topic.Kind.CHANNEL;
      DatabaseSet origin =
          message.databases() == 0 ? DatabaseSet.ALL : new DatabaseSet(message.databases());
      Dispatch dispatch = new Dispatch(message.channel(), message.payload(), origin, after, failed);
      delivered += index.deliver(kind, false, dispatch);
    } else {
      KeyspaceNotifications.of(
          (KeyEvent) event,
          (channel, payload) -> {
            Dispatch dispatch = new Dispatch(channel, payload, DatabaseSet.ALL, after, failed);
            delivered += index.deliver(Topic.Kind.CHANNEL, true, dispatch);
          });
    }
    failed.forEach(this::close);
    while (memory.backlog() > PubSubMemory.BACKLOG_BYTES_MAX && !subscribers.isEmpty()) {
      close(slowest(), Reason.SLOW);
    }
    sendNext();
  }

  private Subscriber slowest() {
    return subscribers.stream().max(Comparator.comparing(Subscriber::backlogBytes)).orElseThrow();
  }
}
