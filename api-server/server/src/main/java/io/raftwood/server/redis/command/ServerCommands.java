package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.LocalCommand.Within;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.Session;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Connection and server commands, such as {@code PING}, {@code SELECT} and {@code ROLE}. */
public final class ServerCommands {
  private static final RespReply OK = out -> out.reply(RedisReply.OK);

  private ServerCommands() {}

  public static List<LocalCommand> all(NodeView node) {
    return List.of(
        pingCommand(session -> admitPing(node, session)).within(Within.QUEUED),
        LocalCommand.of("echo", 2, (session, arguments) -> out -> out.bulk(arguments.get(1))),
        LocalCommand.open("quit", -1, ServerCommands::quit),
        LocalCommand.of("select", 2, ServerCommands::select),
        LocalCommand.of("time", 1, ServerCommands::time),
        LocalCommand.of(
            "role", 1, (session, arguments) -> RoleReplies.role(session.node().replication())),
        // No-ops: every node serves all requests.
        LocalCommand.of("readonly", 1, (session, arguments) -> OK),
        LocalCommand.of("readwrite", 1, (session, arguments) -> OK),
        new ConfigCommands(node).command());
  }

  /**
   * Closes the connection on an HTTP request: a web page may have tricked a browser into sending it
   * to this port, with commands in its body.
   */
  public static List<LocalCommand> ofWebPages() {
    return List.of(
        LocalCommand.open("post", -1, ServerCommands::end),
        LocalCommand.open("host:", -1, ServerCommands::end));
  }

  /** The Sentinel port's share of these commands; {@code admit} may refuse a {@code PING}. */
  public static List<LocalCommand> ofSentinel(Consumer<Session> admit) {
    List<LocalCommand> all = new ArrayList<>(ofWebPages());
    all.add(pingCommand(admit));
    all.add(LocalCommand.open("quit", -1, ServerCommands::quit));
    return all;
  }

  private static LocalCommand pingCommand(Consumer<Session> admit) {
    return LocalCommand.open(
        "ping",
        -1,
        (session, arguments) -> {
          admit.accept(session);
          return ping(session, arguments);
        });
  }

  /** A proxy's health check needs no password to see that the node is cut off. */
  private static void admitPing(NodeView node, Session session) {
    if (node.cutOff().getAsBoolean()) {
      throw cutOff();
    }
    Refusals.requireKnown(session.user());
  }

  private static RuntimeException cutOff() {
    return LocalCommand.refused("CLUSTERDOWN", "this node reaches no leader: use another node");
  }

  /**
   * The {@code command} of a handshake, but refused while the node is cut off. The connection then
   * closes, or the commands behind a refused login would get {@code NOAUTH}.
   */
  public static LocalCommand unlessCutOff(NodeView node, LocalCommand command) {
    return new LocalCommand(
        command.form(),
        command.open(),
        command.within(),
        (session, arguments) -> {
          if (node.cutOff().getAsBoolean()) {
            session.end();
            throw cutOff();
          }
          return command.run(session, arguments);
        });
  }

  /** Closes the connection without a reply. */
  public static RespReply end(Session session, List<Bytes> arguments) {
    session.end();
    return out -> {};
  }

  private static RespReply ping(Session session, List<Bytes> arguments) {
    if (arguments.size() > 2) {
      throw LocalCommand.refused("wrong number of arguments for 'ping' command");
    }
    if (session.onlyListens()) {
      return out -> {
        out.array(2);
        out.bulk("pong");
        out.bulk(arguments.size() == 1 ? Bytes.utf8("") : arguments.get(1));
      };
    }
    return arguments.size() == 1 ? out -> out.status("PONG") : out -> out.bulk(arguments.get(1));
  }

  private static RespReply quit(Session session, List<Bytes> arguments) {
    session.end();
    return OK;
  }

  private static RespReply select(Session session, List<Bytes> arguments) {
    int database = Arguments.database(arguments.get(1));
    Refusals.requireDatabase(session.user(), database);
    session.select(database);
    return OK;
  }

  private static RespReply time(Session session, List<Bytes> arguments) {
    Instant now = Instant.now();
    return out -> {
      out.array(2);
      out.bulk(Long.toString(now.getEpochSecond()));
      out.bulk(Long.toString(TimeUnit.NANOSECONDS.toMicros(now.getNano())));
    };
  }
}
