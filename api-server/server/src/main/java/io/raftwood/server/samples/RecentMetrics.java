package io.raftwood.server.samples;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.NodeSample;
import io.raftwood.admin.NodeSample.Election;
import io.raftwood.admin.NodeSample.Gauges;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.concurrent.Daemons;
import io.raftwood.kv.row.Databases;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.storage.StorageView;
import io.raftwood.storage.TabletClosedException;
import io.raftwood.storage.TabletStats;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last hour of metrics: samples this node once a step, and collects the other nodes' samples.
 */
public final class RecentMetrics {
  private static final Logger LOG = LoggerFactory.getLogger(RecentMetrics.class);

  private final String self;
  private final ClusterDirectory cluster;
  private final StatusBoard board;
  private final ReplicaHost replicas;
  private final RegistryReader metrics;
  private final SampleStore store = new SampleStore(RecentMetrics::now);
  private final SampleExchange exchange;
  private final AtomicBoolean sampling = new AtomicBoolean();

  // Confined to the ticker thread.
  private final List<Election> won = new ArrayList<>();
  private Map<String, Long> ledTerms = Map.of();
  private long sampled = step(now());
  private long fetched;

  /** Serves other nodes from now on. */
  public RecentMetrics(
      String self,
      JRaftRuntime runtime,
      ClusterDirectory cluster,
      StatusBoard board,
      ReplicaHost replicas,
      PrometheusRegistry registry) {
    this.self = self;
    this.cluster = cluster;
    this.board = board;
    this.replicas = replicas;
    metrics = new RegistryReader(registry, System::nanoTime);
    exchange = new SampleExchange(self, store, cluster::map, runtime.transport());
    runtime.serve(PeerMessageKind.SAMPLES, exchange);
  }

  /** The samples of all nodes, oldest first. Thread-safe. */
  public List<NodeSample> samples() {
    return store.settled();
  }

  /** To be called twice a second, on one thread. Does not block. */
  public void tick() {
    long now = now();
    long step = step(now);
    noteElections(now);
    if (step != sampled && sampling.compareAndSet(false, true)) {
      sampled = step;
      List<Election> elections = List.copyOf(won);
      won.clear();
      // Reading sizes may wait for the disk, and shared pools are full when the charts matter most.
      Daemons.start("metrics-sample", () -> sample(step, elections));
    }
    // A second into the step, the others have taken their samples.
    if (step != fetched && now > step) {
      fetched = step;
      cluster.map().ifPresent(exchange::fetch);
    }
  }

  private void noteElections(long now) {
    Map<String, Long> terms =
        replicas.statuses().stream()
            .filter(status -> status.role() == ReplicaStatus.Role.LEADER)
            .collect(Collectors.toMap(ReplicaStatus::group, ReplicaStatus::term));
    terms.forEach((group, term) -> {
      if (!term.equals(ledTerms.get(group)) && won.size() < NodeSample.ELECTIONS_MAX) {
        won.add(new Election(now, group, term));
      }
    });
    ledTerms = terms;
  }

  private void sample(long step, List<Election> elections) {
    try {
      store.add(List.of(new NodeSample(self, step, metrics.traffic(), gauges(), elections)));
    } catch (RuntimeException e) {
      LOG.warn("the recent metrics lack a sample", e);
    } finally {
      sampling.set(false);
    }
  }

  private Gauges gauges() {
    long bytes = 0;
    long keys = 0;
    long slots = 0;
    for (GroupRecord group : cluster.map().map(ClusterMap::groups).orElse(List.of())) {
      JRaftGroup replica = replicas.replica(group.name()).orElse(null);
      if (replica == null || group.firstSlot() == group.endSlot()) {
        continue;
      }
      try {
        TabletStats size = replica.figures();
        bytes += size.diskBytes() + size.memtableBytes();
        if (replica.status().role() == ReplicaStatus.Role.LEADER) {
          keys += replica.read(RecentMetrics::keys);
          slots += group.endSlot() - group.firstSlot();
        }
      } catch (TabletClosedException e) {
        // The replica has just stopped.
      }
    }
    return new Gauges(
        lag(),
        bytes,
        keys,
        slots,
        metrics.gauge("raftwood_http_connections"),
        metrics.gauge("raftwood_redis_connections"),
        metrics.gauge("raftwood_certificate_end_timestamp_seconds"));
  }

  private static long keys(StorageView group) {
    return Databases.used(group).stream().mapToLong(db -> Databases.size(db, group)).sum();
  }

  /** A replica that is cut off or far behind does not know the commit index: others report it. */
  private long lag() {
    Map<String, Long> committed =
        board.replicas().stream()
            .map(report -> report.status())
            .collect(Collectors.toMap(ReplicaStatus::group, ReplicaStatus::commitIndex, Math::max));
    long lag = 0;
    for (ReplicaStatus own : replicas.statuses()) {
      long commit = Math.max(own.commitIndex(), committed.getOrDefault(own.group(), 0L));
      lag = Math.max(lag, commit - own.appliedIndex());
    }
    return lag;
  }

  private static long step(long second) {
    return second - second % NodeSample.STEP_SECONDS;
  }

  private static long now() {
    return Instant.now().getEpochSecond();
  }
}
