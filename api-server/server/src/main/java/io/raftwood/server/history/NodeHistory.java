package io.raftwood.server.history;

import com.alipay.sofa.jraft.Status;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.backup.HistoryViews;
import io.raftwood.concurrent.Daemons;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.RecoveryTarget;
import io.raftwood.raft.RecoveryWindow;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.history.ReplicaHistory;
import io.raftwood.server.config.HistoryConfig;
import io.raftwood.server.disk.DiskGuard;
import io.raftwood.server.replica.ReplicaHost;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The history of a node's replicas. With history off it starts no thread. Thread-safe. */
public final class NodeHistory implements HistoryViews, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeHistory.class);
  private static final long TICK_MILLIS = 250;

  /** A round looks at every file, so the next one waits this many times as long as it took. */
  private static final int PAUSE_FACTOR = 100;

  private static final Duration PAUSE_MAX = Duration.ofSeconds(5);
  private static final Duration SNAPSHOT_PAUSE = Duration.ofSeconds(5);

  private final HistoryConfig config;
  private final ReplicaHost replicas;
  private final Replays replays;
  private final DiskGuard disk;
  private final HistoryBudget budget;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(Daemons.named("history-keeper"));
  private final Map<String, Deadline> nextSnapshot = new HashMap<>();
  private Deadline nextRound = Deadline.after(Duration.ZERO);
  private long dueBelowBytes;
  private boolean failing;
  private volatile Map<String, List<RecoveryWindow>> lastWindows = Map.of();

  public NodeHistory(HistoryConfig config, ReplicaHost replicas, Replays replays, DiskGuard disk) {
    this.config = config;
    this.replicas = replicas;
    this.replays = replays;
    this.disk = disk;
    budget = new HistoryBudget(config.retention(), config.maxBytes());
  }

  public boolean isOn() {
    return config.enabled();
  }

  /** Begins to keep the history within its limits, and to export its metrics, if it is on. */
  public void start(PrometheusRegistry registry) {
    if (config.enabled()) {
      register(registry);
      var unused = thread.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void tick() {
    try {
      if (disk.space() != DiskSpace.AMPLE) {
        replays.keepWithin(0);
        budget.suspend(histories().values());
      } else {
        requestBases();
        // On a small disk, writers can use up the ample space during the pause.
        if (!nextRound.passed() && disk.ampleBytes() >= dueBelowBytes) {
          return;
        }
        round();
      }
      lastWindows = kept().groups();
      failing = false;
    } catch (IOException | RuntimeException e) {
      // One round fails if a replica is deleted meanwhile.
      if (failing) {
        budget.raise("cannot be maintained: " + e);
      }
      LOG.debug("a round of history failed", e);
      failing = true;
    }
  }

  private void round() throws IOException {
    long began = System.nanoTime();
    if (replays.isBusy()) {
      // Dropping now could take away the very moment that is being recovered.
      replays.keepWithin(disk.ampleBytes());
      budget.measure(histories().values());
    } else {
      budget.enforce(histories().values(), disk::ampleBytes);
    }
    dueBelowBytes = disk.ampleBytes() / 8 * 7;
    nextRound =
        Deadline.after(
            Duration.ofNanos(
                Math.min(PAUSE_MAX.toNanos(), PAUSE_FACTOR * (System.nanoTime() - began))));
  }

  /** A quiet group takes no snapshots by itself, so its history would neither begin nor expire. */
  private void requestBases() {
    Duration interval = config.retention().dividedBy(HistoryBudget.BASES);
    for (JRaftGroup replica : replicas.replicas()) {
      Deadline next = nextSnapshot.get(replica.group());
      Optional<ReplicaHistory> history = replica.snapshots().history();
      if (history.isPresent() && (next == null || next.passed()) && history.get().hasBegun()) {
        nextSnapshot.put(replica.group(), Deadline.after(SNAPSHOT_PAUSE));
        if (history.get().wantsBase(interval)) {
          replica.snapshots().request();
        }
      }
    }
  }

  private Map<String, ReplicaHistory> histories() {
    Map<String, ReplicaHistory> histories = new TreeMap<>();
    for (JRaftGroup replica : replicas.replicas()) {
      replica.snapshots().history().ifPresent(history -> histories.put(replica.group(), history));
    }
    return histories;
  }

  @Override
  public Kept kept() {
    Map<String, List<RecoveryWindow>> windows = new TreeMap<>();
    histories().forEach((group, history) -> windows.put(group, history.windows()));
    return new Kept(config.retention().toMillis(), config.maxBytes(), budget.bytes(), windows);
  }

  @Override
  public CompletableFuture<Status> replay(String backup, String group, RecoveryTarget target) {
    return replays.poll(backup, group, target);
  }

  /** Why history is missing, or was cut short lately. */
  public Optional<String> alarm() {
    return replicas.replicas().stream()
        .filter(one -> one.directory().keepsHistory() && one.snapshots().history().isEmpty())
        .map(JRaftGroup::group)
        .sorted()
        .reduce((some, next) -> some + ", " + next)
        .map(groups -> "cannot be opened for " + groups + "; the node's log says why")
        .or(budget::alarm);
  }

  private void register(PrometheusRegistry registry) {
    GaugeWithCallback.builder()
        .name("raftwood_history_reach_seconds")
        .help("How far back this replica's history reaches without a gap.")
        .labelNames("group")
        .callback(
            gauge -> lastWindows.forEach((group, windows) -> gauge.call(reach(windows), group)))
        .register(registry);
    GaugeWithCallback.builder()
        .name("raftwood_history_bytes")
        .help("Size of the files that only history holds.")
        .callback(gauge -> gauge.call(budget.bytes()))
        .register(registry);
  }

  private static double reach(List<RecoveryWindow> windows) {
    long now = System.currentTimeMillis();
    return windows.stream()
        .filter(RecoveryWindow::open)
        .mapToDouble(window -> (Math.max(now, window.toMillis()) - window.fromMillis()) / 1000.0)
        .sum();
  }

  /** Waits for the replay and the round in progress. */
  @Override
  public void close() {
    thread.shutdown();
    replays.close();
    Deadline.after(PAUSE_MAX).await(thread::isTerminated);
  }
}
