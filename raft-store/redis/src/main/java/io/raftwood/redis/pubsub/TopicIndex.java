package io.raftwood.redis.pubsub;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.pubsub.PubSub.Reason;
import io.raftwood.redis.pubsub.Topic.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** A node's subscriptions by topic. Guarded by the lock of {@link PubSub}. */
final class TopicIndex {
  // The step limit per pattern and channel. Ordinary patterns take a step or two per byte.
  private static final int STEPS_PER_BYTE = 16;
  private static final int FREE_STEPS = 1024;

  /** The step limit of all patterns for one message: I/O threads wait for the lock meanwhile. */
  private static final int MESSAGE_STEPS_MAX = 1 << 24;

  private final PubSubMemory memory;
  private final Map<Topic, Entry> entries = new HashMap<>();
  private final Map<Entry, GlobPattern> patterns = new LinkedHashMap<>();
  private final Map<Kind, Integer> topics = new EnumMap<>(Kind.class);
  private final PatternQuota quota = new PatternQuota();
  private int notified;

  private static final class Entry {
    private final Topic topic;
    private final boolean notified;
    private final Set<Membership> members = new LinkedHashSet<>(2);

    /** The subscriber count in the node's last update. */
    private int count;

    Entry(Topic topic) {
      this.topic = topic;
      this.notified = KeyspaceNotifications.areFor(topic);
    }
  }

  /**
   * A message on its way to the subscribers.
   *
   * @param after the node's last update before it in its group
   * @param failed gets the subscribers that cannot be given it, and so must be closed
   */
  record Dispatch(
      Bytes channel,
      Bytes payload,
      DatabaseSet origin,
      long after,
      Map<Subscriber, Reason> failed) {}

  TopicIndex(PubSubMemory memory) {
    this.memory = memory;
  }

  /** Throws unless there is capacity for a subscription to each of {@code added}. */
  void requireCapacity(String user, Collection<Topic> added) {
    long bytes = memory.subscriptions() + added.stream().mapToLong(PubSubMemory::of).sum();
    if (bytes > PubSubMemory.SUBSCRIPTIONS_BYTES_MAX) {
      throw RedisSyntaxException.of(
          "too many subscriptions: those of one node may take %d bytes"
              .formatted(PubSubMemory.SUBSCRIPTIONS_BYTES_MAX));
    }
    quota.require(user, added);
  }

  void add(Membership member) {
    Entry entry = entries.computeIfAbsent(member.topic(), Entry::new);
    if (entry.members.isEmpty()) {
      tally(entry, 1);
      if (entry.topic.isPattern()) {
        patterns.put(entry, new GlobPattern(entry.topic.name()));
      }
    }
    entry.members.add(member);
    quota.count(member, 1);
    memory.addSubscriptions(PubSubMemory.of(entry.topic));
  }

  void remove(Membership member) {
    Entry entry = entries.get(member.topic());
    entry.members.remove(member);
    quota.count(member, -1);
    memory.addSubscriptions(-PubSubMemory.of(entry.topic));
    if (entry.members.isEmpty()) {
      tally(entry, -1);
      entries.remove(entry.topic);
      patterns.remove(entry);
    }
  }

  private void tally(Entry entry, int sign) {
    topics.merge(entry.topic.kind(), sign, Integer::sum);
    notified += entry.notified ? sign : 0;
  }

  /** Begins or ends {@code member} at the update {@code serial}; returns its topic's new count. */
  int change(Membership member, long serial) {
    Entry entry = entries.get(member.topic());
    member.changeAt(serial);
    entry.count += member.hasEnded() ? -1 : 1;
    return entry.count;
  }

  List<Membership> all() {
    return members(topic -> true);
  }

  /** The subscriptions to those topics that are {@code wanted}. */
  List<Membership> members(Predicate<Topic> wanted) {
    return entries.values().stream()
        .filter(entry -> wanted.test(entry.topic))
        .flatMap(entry -> entry.members.stream())
        .toList();
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  /** How many different topics of that kind there are. */
  int topics(Kind kind) {
    return topics.getOrDefault(kind, 0);
  }

  boolean wantsNotifications() {
    return notified > 0;
  }

  /** Gives a message to the subscribers of its channel; returns how many got it. */
  int deliver(Kind kind, boolean notification, Dispatch message) {
    List<Entry> found = new ArrayList<>();
    Entry exact = entries.get(new Topic(kind, message.channel()));
    if (exact != null) {
      found.add(exact);
    }
    if (kind == Kind.CHANNEL) {
      patterns.forEach((entry, pattern) -> {
        if ((entry.notified || !notification) && matches(entry, pattern, message)) {
          found.add(entry);
        }
      });
    }
    return found.isEmpty() ? 0 : deliver(found, message);
  }

  private int deliver(List<Entry> found, Dispatch message) {
    PubSubMemory.Share share =
        memory
        .new Share((long) message.channel().length() + message.payload().length(), found.size());
    int delivered = 0;
    for (Entry entry : found) {
      Delivery delivery =
          new Delivery(entry.topic, message.channel(), message.payload(), message.origin());
      Subscriber.Waiting waiting = new Subscriber.Waiting(delivery, share);
      for (Membership member : entry.members) {
        Subscriber subscriber = member.subscriber();
        if (!member.isActiveAfter(message.after()) || message.failed().containsKey(subscriber)) {
          continue;
        }
        if (subscriber.offer(waiting)) {
          delivered++;
        } else {
          message.failed().put(subscriber, Reason.SLOW);
        }
      }
    }
    share.seal();
    return delivered;
  }

  private boolean matches(Entry entry, GlobPattern pattern, Dispatch message) {
    int share = MESSAGE_STEPS_MAX / patterns.size();
    StepLimit limit =
        new StepLimit(Math.min(share, FREE_STEPS + STEPS_PER_BYTE * message.channel().length()));
    try {
      return Topic.matches(pattern, message.channel(), limit);
    } catch (StepLimit.ExceededException e) {
      entry.members.stream()
          .filter(member -> member.isActiveAfter(message.after()))
          .forEach(member -> message.failed().put(member.subscriber(), Reason.PATTERN));
      return false;
    }
  }
}
