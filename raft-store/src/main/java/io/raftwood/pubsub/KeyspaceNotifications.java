package io.raftwood.pubsub;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.KeyEvent;
import java.util.function.BiConsumer;

/** The messages that Redis makes of events of keys, and who gets them. */
public final class KeyspaceNotifications {
  /** What is on, as {@code notify-keyspace-events} says it. */
  public static final String SETTING = "AKE";

  /** The letters that it stands for. */
  public static final String LETTERS = "AKEg$lshzxetd";

  private static final Bytes PREFIX = Bytes.utf8("__key");

  private KeyspaceNotifications() {}

  /**
   * Whether {@code topic} asks for notifications. They cannot be turned off, so a pattern such as
   * {@code *} gets none: its client may be written for a Redis that sends none.
   */
  static boolean areFor(Topic topic) {
    return topic.isPattern()
        ? new String(topic.name().unsafeArray(), ISO_8859_1).contains("__")
        : topic.kind() == Topic.Kind.CHANNEL && topic.name().startsWith(PREFIX);
  }

  /** Passes the channel and the payload of each message that {@code event} makes. */
  static void of(KeyEvent event, BiConsumer<Bytes, Bytes> publish) {
    if (LETTERS.indexOf(event.name().eventClass()) >= 0) {
      Bytes name = Bytes.utf8(event.name().text());
      publish.accept(channel("space", event, event.key()), name);
      publish.accept(channel("event", event, name), event.key());
    }
  }

  private static Bytes channel(String kind, KeyEvent event, Bytes suffix) {
    return Bytes.utf8("__key" + kind + "@" + event.database() + "__:").concat(suffix);
  }
}
