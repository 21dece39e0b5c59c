package io.raftwood.server.time;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.Alarm;
import io.raftwood.admin.TimeAdmin;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.apply.TimeRow;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.storage.StorageView;
import io.raftwood.storage.TabletClosedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The lag and lead of all groups, asked of their leaders; and those of this node's replicas. */
public final class NodeTime implements TimeAdmin {
  /** A smaller gap is closed by slewing within hours. */
  private static final Duration ALARM_GAP = Duration.ofMinutes(1);

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ClusterDirectory cluster;
  private final Predicate<String> turnedOff;
  private final ReplicaHost replicas;
  private final PeerTransport transport;
  private final TimeLeads leads = new TimeLeads(System::nanoTime, System::currentTimeMillis);

  /**
   * Serves other nodes from now on, and registers the metrics.
   *
   * @param turnedOff whether a group of the map is not meant to run, and so is left out
   * @param longQueries where records are counted
   */
  public NodeTime(
      JRaftRuntime runtime,
      ClusterDirectory cluster,
      Predicate<String> turnedOff,
      ReplicaHost replicas,
      Executor longQueries,
      PrometheusRegistry registry) {
    this.cluster = cluster;
    this.turnedOff = turnedOff;
    this.replicas = replicas;
    this.transport = runtime.transport();
    runtime.serve(PeerMessageKind.GROUP_TIME, new GroupTimeService(cluster, replicas, longQueries));
    gauge("lag", "behind the voters' wall clocks, at most.", this::lags, registry);
    gauge("lead", "ahead of this node's wall clock, at least.", this::leads, registry);
  }

  private static void gauge(
      String name,
      String how,
      Supplier<Map<String, Duration>> values,
      PrometheusRegistry registry) {
    GaugeWithCallback.builder()
        .name("raftwood_time_" + name + "_seconds")
        .help("How far replicated time is " + how)
        .labelNames("group")
        .callback(callback ->
            values.get().forEach((group, gap) -> callback.call(gap.toMillis() / 1e3, group)))
        .register(registry);
  }

  @Override
  public List<Alarm> alarms() {
    return Stream.concat(
            alarms(lags(), seconds -> "up to " + seconds + " s behind the voters' clocks"),
            alarms(leads(), seconds -> "at least " + seconds + " s ahead of this node's clock"))
        .toList();
  }

  private static Stream<Alarm> alarms(Map<String, Duration> gaps, LongFunction<String> detail) {
    return gaps.entrySet().stream()
        .filter(gap -> gap.getValue().compareTo(ALARM_GAP) > 0)
        .map(gap ->
            new Alarm(
                "time:" + gap.getKey(),
                detail.apply(gap.getValue().toSeconds()) + "; see 'raftwood admin time'"));
  }

  private Map<String, Duration> lags() {
    return read(view -> TimeRow.read(view).map(row -> Duration.ofMillis(row.lagMillis())));
  }

  private Map<String, Duration> leads() {
    return leads.of(read(view -> Optional.of(Position.read(view).clockMillis())));
  }

  private <T> Map<String, T> read(Function<StorageView, Optional<T>> reader) {
    Map<String, T> values = new TreeMap<>();
    for (JRaftGroup group : replicas.replicas()) {
      try {
        group.read(reader).ifPresent(value -> values.put(group.group(), value));
      } catch (TabletClosedException e) {
        // The replica has just stopped.
      }
    }
    return values;
  }

  @Override
  public CompletableFuture<List<GroupTime>> look() {
    return askAll(false);
  }

  @Override
  public CompletableFuture<List<GroupTime>> step() {
    return askAll(true);
  }

  private CompletableFuture<List<GroupTime>> askAll(boolean step) {
    Optional<ClusterMap> map = cluster.map();

    if (map.isEmpty()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException("this node does not know the cluster map yet"));
    }
    List<CompletableFuture<GroupTime>> replies =
        map.get().begunGroups().stream()
            .filter(group -> !turnedOff.test(group.name()))
            .map(group -> ask(map.get(), group, step))
            .toList();
    return CompletableFuture.allOf(replies.toArray(new CompletableFuture<?>[0]))
        .thenApply(done -> replies.stream().map(CompletableFuture::join).toList());
  }

  /** Asks every node, since a leader may be one that the map no longer wants; only it reports. */
  private CompletableFuture<GroupTime> ask(ClusterMap map, GroupRecord group, boolean step) {
    Bytes request = GroupTimeService.request(map.clusterId(), group.name(), step);
    CompletableFuture<GroupTime> reply = new CompletableFuture<>();
    CompletableFuture<?>[] calls =
        map.nodes().stream()
            .map(node ->
                transport
                    .call(node.raft(), PeerMessageKind.GROUP_TIME, request, TIMEOUT)
                    .thenAccept(bytes ->
                        GroupTimeService.reply(group.name(), bytes).ifPresent(reply::complete)))
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(calls)
        .whenComplete((done, failed) -> {
          String why = failed == null ? "" : ": " + failed.getCause().getMessage();
          reply.complete(
              new GroupTime(group.name(), "no leader has answered" + why, 0, 0, 0, false));
        });
    return reply;
  }
}
