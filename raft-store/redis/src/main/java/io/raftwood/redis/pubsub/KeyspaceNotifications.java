package io.raftwood.redis.pubsub;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.redis.GlobPattern;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Keyspace notifications: their channels and payloads, and the topics that receive them. */
public final class KeyspaceNotifications {
  /** The fixed value of {@code notify-keyspace-events}. */
  public static final String SETTING = "AKE";

  /** {@link #SETTING} with {@code A} expanded to its event classes. */
  public static final String LETTERS = "AKEg$lshzxetd";

  private static final Bytes PREFIX = Bytes.utf8("__key");

  /** The prefix of keyevent channels, which no keyspace channel has. */
  private static final Bytes OF_EVENTS = Bytes.utf8("__keye");

  /** The step limit for proving that a pattern matches no channel of the given events. */
  private static final int STEPS_MAX = 1 << 14;

  /** How the channels of each database begin. */
  private static final List<List<Bytes>> PREFIXES =
      IntStream.range(0, KvLimits.DATABASES)
          .mapToObj(
              db -> List.of(channel("space", db, Bytes.EMPTY), channel("event", db, Bytes.EMPTY)))
          .toList();

  private KeyspaceNotifications() {}

  /** The database whose notifications go to {@code channel}; empty for an ordinary channel. */
  public static OptionalInt databaseOf(Bytes channel) {
    if (channel.startsWith(PREFIX)) {
      for (int database = 0; database < PREFIXES.size(); database++) {
        for (Bytes prefix : PREFIXES.get(database)) {
          if (channel.startsWith(prefix)) {
            return OptionalInt.of(database);
          }
        }
      }
    }
    return OptionalInt.empty();
  }

  /** Whether a user of {@code databases} may see {@code channel} and its messages. */
  public static boolean isVisible(Bytes channel, DatabaseSet databases) {
    OptionalInt database = databases.isAll() ? OptionalInt.empty() : databaseOf(channel);
    return database.isEmpty() || databases.contains(database.getAsInt());
  }

  /**
   * Whether {@code topic} asks for notifications. They cannot be turned off, so a pattern such as
   * {@code *} gets none: its client may be written for a Redis that sends none.
   */
  static boolean areFor(Topic topic) {
    return topic.isPattern()
        ? new String(topic.name().unsafeArray(), ISO_8859_1).contains("__")
        : topic.kind() == Topic.Kind.CHANNEL && topic.name().startsWith(PREFIX);
  }

  /** Tests whether a topic may get notifications of events with {@code names}, of whatever keys. */
  static Predicate<Topic> mayHear(Set<EventName> names) {
    Set<Bytes> channels = new LinkedHashSet<>();
    for (EventName name : names) {
      for (int database = 0; database < KvLimits.DATABASES && isNotified(name); database++) {
        channels.add(channel("event", database, Bytes.utf8(name.text())));
      }
    }
    return topic ->
        !channels.isEmpty()
            && areFor(topic)
            && (!topic.name().startsWith(OF_EVENTS) || mayMatch(topic, channels));
  }

  private static boolean mayMatch(Topic topic, Set<Bytes> channels) {
    if (!topic.isPattern()) {
      return channels.contains(topic.name());
    }
    GlobPattern pattern = new GlobPattern(topic.name());
    StepLimit limit = new StepLimit(STEPS_MAX);
    try {
      return channels.stream().anyMatch(channel -> pattern.matches(channel, limit));
    } catch (StepLimit.ExceededException e) {
      return true;
    }
  }

  private static boolean isNotified(EventName name) {
    return LETTERS.indexOf(name.eventClass()) >= 0;
  }

  /** Passes the channel and the payload of each message that {@code event} makes. */
  static void of(KeyEvent event, BiConsumer<Bytes, Bytes> publish) {
    if (isNotified(event.name())) {
      Bytes name = Bytes.utf8(event.name().text());
      publish.accept(channel("space", event.database(), event.key()), name);
      publish.accept(channel("event", event.database(), name), event.key());
    }
  }

  private static Bytes channel(String kind, int database, Bytes suffix) {
    return Bytes.utf8("__key" + kind + "@" + database + "__:").concat(suffix);
  }
}
