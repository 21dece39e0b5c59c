package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.redis.resp.Reply;
import io.raftwood.server.redis.session.Session;
import java.lang.management.ManagementFactory;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code INFO}: what clients look up before they begin, and the figures of this node. What is not
 * measured is absent.
 */
public final class InfoCommand {
  private static final Set<String> ALL = Set.of("all", "default", "everything");

  private final String version;
  private final Supplier<Collection<Session>> sessions;
  private final Statistics statistics;
  private final PubSubMetrics pubSub;

  private InfoCommand(
      String version,
      Supplier<Collection<Session>> sessions,
      Statistics statistics,
      PubSubMetrics pubSub) {
    this.pubSub = pubSub;
    this.version = version;
    this.sessions = sessions;
    this.statistics = statistics;
  }

  public static KeyspaceInfo.Sections command(
      String version,
      Supplier<Collection<Session>> sessions,
      Statistics statistics,
      PubSubMetrics pubSub) {
    InfoCommand command = new InfoCommand(version, sessions, statistics, pubSub);
    return command::run;
  }

  private Reply run(Session session, List<Bytes> arguments, Map<String, String> more) {
    Set<String> wanted =
        arguments.stream().skip(1).map(Arguments::lower).collect(Collectors.toSet());
    String text =
        Stream.concat(sections(session, wanted).entrySet().stream(), more.entrySet().stream())
            .filter(section -> asksFor(wanted, section.getKey().toLowerCase(Locale.ROOT)))
            .map(section -> "# " + section.getKey() + "\r\n" + section.getValue())
            .collect(Collectors.joining("\r\n"));
    return out -> out.text(text);
  }

  private static boolean asksFor(Set<String> wanted, String section) {
    return wanted.isEmpty() || wanted.contains(section) || ALL.stream().anyMatch(wanted::contains);
  }

  private Map<String, String> sections(Session session, Set<String> wanted) {
    Runtime runtime = Runtime.getRuntime();
    long upMillis = ManagementFactory.getRuntimeMXBean().getUptime();
    Map<String, String> sections = new LinkedHashMap<>();
    sections.put(
        "Server",
        lines(
            "redis_version:" + ServerCommands.REDIS_VERSION,
            "raftwood_version:" + version,
            "redis_mode:standalone",
            "process_id:" + ProcessHandle.current().pid(),
            "tcp_port:" + session.node().address().getPort(),
            "uptime_in_seconds:" + TimeUnit.MILLISECONDS.toSeconds(upMillis)));
    sections.put(
        "Clients",
        lines(
            "connected_clients:" + sessions.get().size(),
            "blocked_clients:" + sessions.get().stream().filter(Session::isBlocked).count()));
    sections.put(
        "Memory",
        lines(
            "used_memory:" + (runtime.totalMemory() - runtime.freeMemory()),
            "maxmemory:0",
            "maxmemory_policy:noeviction"));
    sections.put("Persistence", lines("loading:0", "aof_enabled:1"));
    sections.put("Stats", lines(statistics.stats()) + lines(pubSub.stats()));
    sections.put("Replication", lines("role:master", "connected_slaves:0"));
    if (Stream.of("commandstats", "all", "everything").anyMatch(wanted::contains)) {
      sections.put("Commandstats", lines(statistics.commandStats()));
    }
    if (asksFor(wanted, "errorstats")) {
      sections.put("Errorstats", lines(statistics.errorStats()));
    }
    sections.put("Cluster", lines("cluster_enabled:0"));
    return sections;
  }

  private static String lines(String... lines) {
    return lines(List.of(lines));
  }

  private static String lines(List<String> lines) {
    return lines.stream().map(line -> line + "\r\n").collect(Collectors.joining());
  }
}
