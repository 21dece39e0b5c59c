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
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.apply.TimeRow;
import io.raftwood.raft.entry.KernelCommand.StepTime;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.storage.TabletClosedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The lag of all groups, asked of their leaders; and of this node's replicas, as it is stored. */
public final class NodeTime implements TimeAdmin {
  /** Less is made up for by the slew within hours. */
  private static final Duration ALARM_LAG = Duration.ofMinutes(1);

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ClusterDirectory cluster;
  private final ReplicaHost replicas;
  private final PeerTransport transport;

  /**
   * Serves other nodes from now on, and registers the metric.
   *
   * @param longQueries where records are counted
   */
  public NodeTime(
      JRaftRuntime runtime,
      ClusterDirectory cluster,
      ReplicaHost replicas,
      Executor longQueries,
      PrometheusRegistry registry) {
    this.cluster = cluster;
    this.replicas = replicas;
    this.transport = runtime.transport();
    runtime.serve(PeerMessageKind.GROUP_TIME, new GroupTimeService(cluster, replicas, longQueries));
    GaugeWithCallback.builder()
        .name("raftwood_time_lag_seconds")
        .help("How far replicated time is behind the voters' wall clocks, at most.")
        .labelNames("group")
        .callback(
            callback -> lags().forEach((group, lag) -> callback.call(lag.toMillis() / 1e3, group)))
        .register(registry);
  }

  @Override
  public List<Alarm> alarms() {
    return lags().entrySet().stream()
        .filter(lag -> lag.getValue().compareTo(ALARM_LAG) > 0)
        .map(
            lag ->
                new Alarm(
                    "time:" + lag.getKey(),
                    "up to %d s behind the voters' clocks; see 'raftwood admin time'"
                        .formatted(lag.getValue().toSeconds())))
        .toList();
  }

  private Map<String, Duration> lags() {
    Map<String, Duration> lags = new TreeMap<>();
    for (JRaftGroup group : replicas.replicas()) {
      try {
        group
            .read(TimeRow::read)
            .ifPresent(row -> lags.put(group.group(), Duration.ofMillis(row.lagMillis())));
      } catch (TabletClosedException e) {
        // The replica has just stopped.
      }
    }
    return lags;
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
    Optional<RaftGroup> meta = replicas.find(ClusterMap.META_GROUP);
    if (map.isEmpty() || meta.isEmpty()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException("this node does not know the cluster map yet"));
    }
    if (meta.get().level() < StepTime.LEVEL) {
      return CompletableFuture.failedFuture(
          new LevelTooLowException(
              "needs feature level %d; 'raftwood admin level' says what is missing"
                  .formatted(StepTime.LEVEL)));
    }
    List<CompletableFuture<GroupTime>> replies =
        map.get().begunGroups().stream().map(group -> ask(map.get(), group, step)).toList();
    return CompletableFuture.allOf(replies.toArray(new CompletableFuture<?>[0]))
        .thenApply(done -> replies.stream().map(CompletableFuture::join).toList());
  }

  /** Asks every node, since a leader may be one that the map no longer wants; only it answers. */
  private CompletableFuture<GroupTime> ask(ClusterMap map, GroupRecord group, boolean step) {
    Bytes request = GroupTimeService.request(map.clusterId(), group.name(), step);
    CompletableFuture<GroupTime> reply = new CompletableFuture<>();
    CompletableFuture<?>[] calls =
        map.nodes().stream()
            .map(
                node ->
                    transport
                        .call(node.raft(), PeerMessageKind.GROUP_TIME, request, TIMEOUT)
                        .thenAccept(
                            bytes ->
                                GroupTimeService.reply(group.name(), bytes)
                                    .ifPresent(reply::complete)))
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(calls)
        .whenComplete(
            (done, failed) -> {
              String why = failed == null ? "" : ": " + failed.getCause().getMessage();
              reply.complete(
                  new GroupTime(group.name(), "no leader has answered" + why, 0, 0, false));
            });
    return reply;
  }
}
