package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.redis.RedisVersion;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.tracking.TrackingTable;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.redis.session.Session;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code INFO}: what clients look up before they begin, and the figures of this node. What is not
 * measured is absent.
 *
 * @param version of Raftwood
 */
public record InfoCommand(
    String version,
    NodeView node,
    int clientsMax,
    Supplier<Collection<Session>> sessions,
    Statistics statistics,
    PubSubMetrics pubSub,
    TrackingTable tracking) {
  private static final Set<String> ALL = Set.of("all", "default", "everything");

  private static final String OS =
      Stream.of("os.name", "os.version", "os.arch")
          .map(System::getProperty)
          .collect(Collectors.joining(" "));

  /** 40 hexadecimal digits, by which tools notice a restart. */
  private static final String RUN_ID =
      ThreadLocalRandom.current()
          .ints(5)
          .mapToObj(HexFormat.of()::toHexDigits)
          .collect(Collectors.joining());

  /** The reply, with {@code more} sections. */
  public RespReply run(Session session, List<Bytes> arguments, Map<String, String> more) {
    Set<String> wanted =
        arguments.stream().skip(1).map(Arguments::lower).collect(Collectors.toSet());
    Map<String, Supplier<String>> all = sections(session, wanted);
    more.forEach((name, lines) -> all.put(name, () -> lines));
    String text =
        all.entrySet().stream()
            .filter(section -> asksFor(wanted, section.getKey().toLowerCase(Locale.ROOT)))
            .map(section -> "# " + section.getKey() + "\r\n" + section.getValue().get())
            .collect(Collectors.joining("\r\n"));
    return out -> out.text(text);
  }

  private static boolean asksFor(Set<String> wanted, String section) {
    return wanted.isEmpty() || wanted.contains(section) || ALL.stream().anyMatch(wanted::contains);
  }

  private Map<String, Supplier<String>> sections(Session session, Set<String> wanted) {
    Map<String, Supplier<String>> all = new LinkedHashMap<>();
    all.put("Server", () -> server(session));
    all.put("Clients", this::clients);
    all.put("Memory", () -> lines(statistics.process().memory()) + limit(session));
    all.put("Persistence", InfoCommand::persistence);
    all.put(
        "Stats",
        () ->
            lines(statistics.stats())
                + lines("evicted_keys:" + node.limits().evictedKeys())
                + lines(pubSub.stats())
                + lines(
                    "tracking_total_items:" + tracking.figures().keys(),
                    "tracking_total_prefixes:" + tracking.figures().prefixes()));
    all.put("Replication", () -> lines(RoleReplies.info(session.node().replication())));
    all.put("CPU", () -> lines(statistics.process().cpu()));
    if (Stream.of("commandstats", "all", "everything").anyMatch(wanted::contains)) {
      all.put("Commandstats", () -> lines(statistics.commandStats()));
    }
    all.put("Errorstats", () -> lines(statistics.errorStats()));
    all.put(
        "Cluster", () -> lines("cluster_enabled:" + (session.node().mode().isCluster() ? 1 : 0)));
    return all;
  }

  private String server(Session session) {
    Duration uptime = Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime());
    return lines(
            "redis_version:" + RedisVersion.SERVED.text(),
            "raftwood_version:" + version,
            "redis_mode:" + session.node().mode().name(),
            "os:" + OS,
            "arch_bits:" + System.getProperty("sun.arch.data.model", "64"),
            "process_id:" + ProcessHandle.current().pid(),
            "run_id:" + RUN_ID,
            "tcp_port:" + session.node().address().getPort(),
            "server_time_usec:" + ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()),
            "uptime_in_seconds:" + uptime.toSeconds(),
            "uptime_in_days:" + uptime.toDays())
        + session.node().mode().zone().map(zone -> lines("availability_zone:" + zone)).orElse("");
  }

  private String limit(Session session) {
    DatabaseLimit limit = node.limits().limitOf(session.database());
    return lines(ProcessUsage.size("maxmemory", limit.bytes()))
        + lines("maxmemory_policy:" + limit.policy().token());
  }

  private String clients() {
    Collection<Session> all = sessions.get();
    return lines(
        "connected_clients:" + all.size(),
        "maxclients:" + clientsMax,
        "blocked_clients:" + all.stream().filter(Session::isBlocked).count(),
        "pubsub_clients:" + all.stream().filter(Session::listens).count(),
        "tracking_clients:" + tracking.figures().clients());
  }

  /** Every acknowledged write is on disk, so none waits to be saved. */
  private static String persistence() {
    return lines(
        "loading:0",
        "rdb_changes_since_last_save:0",
        "rdb_bgsave_in_progress:0",
        "aof_enabled:1",
        "aof_rewrite_in_progress:0");
  }

  private static String lines(String... lines) {
    return lines(List.of(lines));
  }

  private static String lines(List<String> lines) {
    return lines.stream().map(line -> line + "\r\n").collect(Collectors.joining());
  }
}
