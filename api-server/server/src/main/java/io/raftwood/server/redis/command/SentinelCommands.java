package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.pubsub.Topic;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.redis.session.SentinelAnnouncements;
import io.raftwood.server.redis.session.Session;
import io.raftwood.server.redis.session.Subscriptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * {@code SENTINEL} on the Redis port. Every node is a master, so it names itself, by the address at
 * which the client has reached it. A node that is not ready names none, and the client tries the
 * next one.
 */
public final class SentinelCommands {
  private static final RespReply NONE = out -> out.array(0);

  /** Bounded, because the connection keeps the master's name. */
  private static final int NAME_BYTES_MAX = 256;

  private final BooleanSupplier ready;

  private SentinelCommands(BooleanSupplier ready) {
    this.ready = ready;
  }

  /** Creates the command; clients may call the master by any name. */
  public static LocalCommand command(BooleanSupplier ready) {
    SentinelCommands commands = new SentinelCommands(ready);
    return Subcommands.of(
        "sentinel",
        // Clients have a password for the master, seldom one for its Sentinels.
        true,
        LocalCommand.open("sentinel|get-master-addr-by-name", 3, commands::address),
        LocalCommand.open("sentinel|masters", 2, commands::masters),
        LocalCommand.open("sentinel|master", 3, commands::master),
        LocalCommand.open("sentinel|sentinels", 3, (session, arguments) -> NONE),
        LocalCommand.open("sentinel|replicas", 3, (session, arguments) -> NONE),
        LocalCommand.open("sentinel|slaves", 3, (session, arguments) -> NONE));
  }

  private RespReply address(Session session, List<Bytes> arguments) {
    if (arguments.get(2).length() > NAME_BYTES_MAX) {
      throw LocalCommand.refused("a master's name has at most " + NAME_BYTES_MAX + " bytes");
    }
    boolean inVain = !ready.getAsBoolean();
    session.subscriptions().sentinel().asked(arguments.get(2).toUtf8(), inVain);
    if (inVain) {
      return ReplyWriter::noArray;
    }
    return out -> {
      out.array(2);
      out.bulk(host(session));
      out.bulk(port(session));
    };
  }

  private RespReply masters(Session session, List<Bytes> arguments) {
    if (!ready.getAsBoolean()) {
      return NONE;
    }
    return out -> {
      out.array(1);
      write(session, Bytes.utf8(SentinelAnnouncements.MASTER), out);
    };
  }

  private RespReply master(Session session, List<Bytes> arguments) {
    if (!ready.getAsBoolean()) {
      return out -> out.reply(RedisReply.Error.of("the node is not ready: ask the next Sentinel"));
    }
    return out -> write(session, arguments.get(2), out);
  }

  private static void write(Session session, Bytes name, ReplyWriter out) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("ip", host(session));
    fields.put("port", port(session));
    fields.put("runid", "");
    fields.put("flags", "master");
    fields.put("num-slaves", "0");
    fields.put("num-other-sentinels", "0");
    fields.put("quorum", "1");
    out.map(1 + fields.size());
    out.bulk("name");
    out.bulk(name);
    fields.forEach((field, value) -> {
      out.bulk(field);
      out.bulk(value);
    });
  }

  /** Announces this node as the master to a subscriber, if an announcement is due. */
  public static void announce(Session session, NodeView view, ReplyWriter out) {
    Subscriptions own = session.subscriptions();
    List<Topic> topics = new ArrayList<>(SentinelAnnouncements.TOPICS);
    topics.removeIf(topic -> !own.has(topic));
    if (own.has(SentinelAnnouncements.RECONFIGURE)
        || SentinelAnnouncements.reconfiguresUnsubscribed(session)) {
      topics.add(SentinelAnnouncements.RECONFIGURE);
    }
    if (!topics.isEmpty()) {
      own.sentinel()
          .announce(view, host(session) + " " + port(session), topics)
          .forEach(message -> Subscriptions.push(message, out));
    }
  }

  private static String host(Session session) {
    return session.node().host();
  }

  private static String port(Session session) {
    return Integer.toString(session.node().address().getPort());
  }
}
