package io.raftwood.server.redis.sentinel;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisVersion;
import io.raftwood.redis.pubsub.Delivery;
import io.raftwood.redis.pubsub.Topic;
import io.raftwood.redis.pubsub.Topic.Kind;
import io.raftwood.server.redis.command.ClientCommands;
import io.raftwood.server.redis.command.LoginCommands;
import io.raftwood.server.redis.command.ServerCommands;
import io.raftwood.server.redis.command.Subcommands;
import io.raftwood.server.redis.command.SubscribeCommands;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.sentinel.Topology.Instance;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.Session;
import io.raftwood.server.redis.session.Subscriptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The commands and events of the Sentinel port. None needs a user: clients seldom have credentials
 * for their Sentinels.
 *
 * <p>A node that does not know the master closes its connections. Clients take that for a Sentinel
 * that is down, and ask the next; after an error or an empty reply, some would ask the same again.
 *
 * @param name what clients call the master
 */
public record SentinelPort(MasterElection election, String name) {
  /** The limits of a connection's subscriptions, which anyone may make. */
  private static final int TOPICS_MAX = 32;

  private static final int TOPIC_BYTES_MAX = 64;

  /** A command of a node that knows the master. */
  private interface Body {
    RespReply run(Topology topology, List<Bytes> arguments);
  }

  /** All commands of the port. */
  public List<LocalCommand> commands() {
    List<LocalCommand> all =
        new ArrayList<>(
            List.of(
                Subcommands.of(
                    "sentinel",
                    true,
                    command("sentinel|get-master-addr-by-name", 3, this::address),
                    command(
                        "sentinel|masters",
                        2,
                        (now, arguments) -> list(now, List.of(now.master()))),
                    ofMaster("master", now -> out -> write(now, now.master(), out)),
                    ofMaster("replicas", now -> list(now, now.replicas())),
                    ofMaster("slaves", now -> list(now, now.replicas())),
                    ofMaster("sentinels", now -> list(now, now.sentinels())),
                    ofMaster("ckquorum", SentinelPort::quorum),
                    command(
                        "sentinel|myid",
                        2,
                        (now, arguments) -> out -> out.bulk(Topology.id(now.self())))),
                command("role", 1, (now, arguments) -> this::role),
                command("info", -1, (now, arguments) -> out -> out.text(info(now))),
                ClientCommands.ofSentinel()));
    all.addAll(LoginCommands.all());
    for (Kind kind : List.of(Kind.CHANNEL, Kind.PATTERN)) {
      all.addAll(SubscribeCommands.local(kind, SentinelPort::requireFew));
    }
    all.replaceAll(this::closingWithoutMaster);
    all.addAll(ServerCommands.ofSentinel(this::refusePing));
    return all;
  }

  private Optional<Topology> topology(Session session) {
    return election.topology(session.node().tls().get().isPresent(), session.node().host());
  }

  private LocalCommand closingWithoutMaster(LocalCommand command) {
    return new LocalCommand(
        command.form(),
        command.open(),
        command.within(),
        (session, arguments) ->
            topology(session).isPresent()
                ? command.run(session, arguments)
                : CompletableFuture.completedFuture(ServerCommands.end(session, arguments)));
  }

  /** Tells an operator why the port closes connections. */
  private void refusePing(Session session) {
    if (topology(session).isEmpty()) {
      session.end();
      throw LocalCommand.refused(
          "CLUSTERDOWN", "this node does not know the master: ask the next Sentinel");
    }
  }

  private LocalCommand command(String command, int arity, Body body) {
    return LocalCommand.open(
        command,
        arity,
        (session, arguments) ->
            topology(session)
                .map(now -> body.run(now, arguments))
                .orElseGet(() -> ServerCommands.end(session, arguments)));
  }

  private LocalCommand ofMaster(String subcommand, Function<Topology, RespReply> reply) {
    return command(
        "sentinel|" + subcommand,
        3,
        (now, arguments) -> {
          if (!arguments.get(2).equals(Bytes.utf8(name))) {
            throw LocalCommand.refused("No such master with that name");
          }
          return reply.apply(now);
        });
  }

  private RespReply address(Topology now, List<Bytes> arguments) {
    if (!arguments.get(2).equals(Bytes.utf8(name))) {
      return ReplyWriter::noArray;
    }
    return out -> {
      out.array(2);
      out.bulk(now.master().host());
      out.bulk(Integer.toString(now.master().port()));
    };
  }

  private static RespReply quorum(Topology now) {
    long usable = 1 + now.sentinels().stream().filter(other -> !other.down()).count();
    return out -> out.status("OK " + usable + " usable Sentinels. This node hears a majority");
  }

  private RespReply list(Topology now, List<Instance> instances) {
    return out -> {
      out.array(instances.size());
      instances.forEach(instance -> write(now, instance, out));
    };
  }

  private void write(Topology now, Instance instance, ReplyWriter out) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", now.nameOf(instance, name));
    fields.put("ip", instance.host());
    fields.put("port", instance.port());
    fields.put("runid", Topology.id(instance.node()));
    fields.put("flags", (instance.down() ? "s_down," : "") + instance.type());
    if (instance.equals(now.master())) {
      fields.put("role-reported", instance.type());
      fields.put("config-epoch", now.epoch());
      fields.put("num-slaves", now.replicas().size());
      fields.put("num-other-sentinels", now.sentinels().size());
      fields.put("quorum", now.quorum());
    } else if (now.replicas().contains(instance)) {
      fields.put("role-reported", instance.type());
      fields.put("master-link-status", instance.down() ? "err" : "ok");
      fields.put("master-host", now.master().host());
      fields.put("master-port", now.master().port());
      fields.put("slave-priority", 100);
    }
    out.map(fields.size());
    fields.forEach((field, value) -> {
      out.bulk(field);
      out.bulk(value.toString());
    });
  }

  private void role(ReplyWriter out) {
    out.array(2);
    out.bulk("sentinel");
    out.array(1);
    out.bulk(name);
  }

  private String info(Topology now) {
    Instance master = now.master();
    return String.join(
        "\r\n",
        "# Server",
        "redis_version:" + RedisVersion.SERVED.text(),
        "redis_mode:sentinel",
        "run_id:" + Topology.id(now.self()),
        "",
        "# Sentinel",
        "sentinel_masters:1",
        "sentinel_tilt:0",
        "master0:name=%s,status=%s,address=%s:%s,slaves=%s,sentinels=%s"
            .formatted(
                name,
                master.down() ? "sdown" : "ok",
                master.host(),
                master.port(),
                now.replicas().size(),
                now.sentinels().size() + 1),
        "");
  }

  private static void requireFew(Session session, List<Topic> added) {
    long more = added.stream().filter(topic -> !session.subscriptions().has(topic)).count();
    if (session.subscriptions().count() + more > TOPICS_MAX
        || added.stream().anyMatch(topic -> topic.name().length() > TOPIC_BYTES_MAX)) {
      throw LocalCommand.refused(
          "a client of Sentinel has at most "
              + TOPICS_MAX
              + " subscriptions of "
              + TOPIC_BYTES_MAX
              + " bytes");
    }
  }

  /** Writes what has changed since its last call, or since now, to a subscriber. */
  public Consumer<ReplyWriter> announcer(Session session, boolean encrypted) {
    String reached = session.node().address().getAddress().getHostAddress();
    return new Consumer<>() {
      private Optional<Topology> told = election.topology(encrypted, reached);

      @Override
      public void accept(ReplyWriter out) {
        Optional<Topology> now = election.topology(encrypted, reached);
        if (now.isEmpty()) {
          session.end();
        } else if (told.isPresent()) {
          now.get().eventsSince(told.get(), name).forEach(event -> publish(event, session, out));
        }
        told = now;
      }
    };
  }

  private static void publish(Topology.Event event, Session session, ReplyWriter out) {
    Bytes channel = Bytes.utf8(event.channel());
    for (Topic topic : session.subscriptions().all()) {
      if (topic.isPattern()
          ? new GlobPattern(topic.name()).matches(channel)
          : topic.name().equals(channel)) {
        Subscriptions.push(new Delivery(topic, channel, Bytes.utf8(event.message())), out);
      }
    }
  }
}
