package io.raftwood.server.redis;

import io.raftwood.server.redis.resp.ReplyWriter;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/**
 * The channels of Sentinel that one connection listens to, and what it is told there. Jedis leaves
 * a dead master only when a new one is announced. Nobody knows here which node a client uses, so a
 * node announces itself whenever any other one falls silent. Confined to the connection's I/O
 * thread, but for {@link #count}.
 */
final class Subscriptions {
  private static final String SWITCH = "+switch-master";
  private static final Set<String> SWITCH_PATTERNS = Set.of("*", SWITCH, "[-+]switch-master");

  private final Set<String> channels = new CopyOnWriteArraySet<>();
  private final Set<String> patterns = new CopyOnWriteArraySet<>();
  private String master = SentinelCommands.MASTER;
  private Set<String> heard = Set.of();

  /** Whether this node is to be announced as soon as it is ready. */
  private boolean due;

  /** The channels, to be changed in place. */
  Set<String> channels() {
    return channels;
  }

  /** The patterns, likewise. */
  Set<String> patterns() {
    return patterns;
  }

  int count() {
    return channels.size() + patterns.size();
  }

  void clear() {
    channels.clear();
    patterns.clear();
  }

  /** The client has asked for the master {@code name}; if in vain, it waits to be told. */
  void asked(String name, boolean inVain) {
    master = name;
    due = inVain;
  }

  /** Takes note of the nodes that are heard now. */
  void hear(Set<String> nodes) {
    due |= !nodes.containsAll(heard);
    heard = nodes;
  }

  /** Announces this node if that is due; {@code address} is its host, a space and its port. */
  void announce(NodeView view, String address, ReplyWriter out) {
    hear(view.heard().get());
    if (!due || !view.ready().getAsBoolean()) {
      return;
    }
    due = false;
    // The old master's address comes first. It is not known, and clients go by the new one.
    String message = master + " " + address + " " + address;
    if (channels.contains(SWITCH)) {
      push(out, "message", SWITCH, message);
    }
    patterns.stream()
        .filter(SWITCH_PATTERNS::contains)
        .forEach(pattern -> push(out, "pmessage", pattern, SWITCH, message));
  }

  private static void push(ReplyWriter out, String... words) {
    out.push(words.length);
    for (String word : words) {
      out.bulk(word);
    }
  }
}
