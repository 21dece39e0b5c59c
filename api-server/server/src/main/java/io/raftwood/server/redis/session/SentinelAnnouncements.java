package io.raftwood.server.redis.session;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.pubsub.Delivery;
import io.raftwood.redis.pubsub.Topic;
import io.raftwood.redis.pubsub.Topic.Kind;
import io.raftwood.server.redis.resp.ReplyWriter;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The Sentinel announcements for one connection. Jedis leaves a dead master only when a new one is
 * announced. A node does not know which node a client uses, so a node announces itself whenever any
 * other one falls silent. Confined to the connection's I/O thread.
 */
public final class SentinelAnnouncements {
  /** The master's name until a client asks for another one. */
  public static final String MASTER = "mymaster";

  /** Lettuce subscribes to this pattern at a Sentinel, and applications do at a master. */
  public static final Bytes EVERYTHING = Bytes.utf8("*");

  private static final Bytes SWITCH = Bytes.utf8("+switch-master");

  /** Where a new master is announced. */
  public static final List<Topic> TOPICS =
      List.of(
          new Topic(Kind.CHANNEL, SWITCH),
          new Topic(Kind.PATTERN, EVERYTHING),
          new Topic(Kind.PATTERN, SWITCH),
          new Topic(Kind.PATTERN, Bytes.utf8("[-+]switch-master")));

  /**
   * StackExchange.Redis is connected to all nodes, but keeps to one that hangs. A message on this
   * channel makes it test them and choose again.
   */
  public static final Topic RECONFIGURE =
      new Topic(Kind.CHANNEL, Bytes.utf8("__Booksleeve_MasterChanged"));

  /** Sentinel's channels. They are few, so unauthenticated clients cannot fill the memory. */
  private static final Pattern NAMES =
      Pattern.compile(
          "\\*|switch-master|fix-slave-config|failover-end(-for-timeout)?|([-+]|\\[-\\+])"
              + "(switch-master|[so]down|sentinel|(slave|replica)(-reconf-done)?"
              + "|elected-leader|reset-master|convert-to-slave|role-change)");

  private String master = MASTER;
  private Set<String> heard = Set.of();

  /** Whether this node is to be announced as soon as it is ready. */
  private boolean due;

  /** Whether {@code topic} is one of Sentinel's, to which any client may always subscribe. */
  public static boolean isOfSentinel(Topic topic) {
    return topic.kind() != Kind.SHARD
        && NAMES.matcher(UnknownCommand.shown(topic.name())).matches();
  }

  /** Whether the client is StackExchange.Redis in RESP3, where it omits the subscription. */
  public static boolean reconfiguresUnsubscribed(Session session) {
    return session.protocol() != ReplyWriter.FIRST_VERSION
        && session.library().startsWith("SE.Redis");
  }

  /** Records a query for the master {@code name}; if it failed, an announcement is due. */
  public void asked(String name, boolean inVain) {
    master = name;
    due = inVain;
  }

  /** Takes note of the nodes that are heard now. */
  public void hear(Set<String> nodes) {
    due |= !nodes.containsAll(heard);
    heard = nodes;
  }

  /**
   * Announces this node on {@code topics} if that is due.
   *
   * @param address its host, a space and its port
   */
  public List<Delivery> announce(NodeView view, String address, List<Topic> topics) {
    hear(view.heard().get());
    if (!due || !view.ready().getAsBoolean()) {
      return List.of();
    }
    due = false;
    // The old master's address comes first. It is not known, and clients go by the new one.
    Bytes message = Bytes.utf8(master + " " + address + " " + address);
    return topics.stream().map(topic -> delivery(topic, message)).toList();
  }

  /** Some versions of StackExchange.Redis look for the channel's name in the payload. */
  private static Delivery delivery(Topic topic, Bytes message) {
    return topic.equals(RECONFIGURE)
        ? new Delivery(topic, topic.name(), topic.name())
        : new Delivery(topic, SWITCH, message);
  }
}
