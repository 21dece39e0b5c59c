package io.raftwood.server.history;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.backup.BackupView;
import io.raftwood.backup.BackupViews;
import io.raftwood.backup.HistoryViews;
import io.raftwood.concurrent.Daemons;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RecoveryTarget;
import io.raftwood.raft.apply.TimeRow;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.history.LogReplay;
import io.raftwood.raft.jraft.history.ReplayFailedException;
import io.raftwood.raft.jraft.history.ReplicaHistory;
import io.raftwood.server.replica.GroupMachines;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.server.replica.TreeMetrics;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.TabletStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's replays of history, one at a time. Each lasts as long as its backup: its thread builds
 * the scratch tablet, waits while that is read, and deletes it. Thread-safe; only closing blocks.
 */
public final class Replays implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Replays.class);
  private static final long POLL_MILLIS = 250;
  private static final Duration STEP_TIME = Duration.ofSeconds(10);

  /** A replay ends when this part is left of the ample space that it found. */
  private static final int RESERVED_PART = 4;

  private final ReplicaHost replicas;
  private final TabletStore tablets;
  private final BackupViews views;
  private final UnaryOperator<StorageSnapshot> forBackup;
  private final ThreadPoolExecutor thread =
      Daemons.pool("history-replay", 1, new LinkedBlockingQueue<>());
  private volatile Optional<Job> latest = Optional.empty();

  /**
   * Deletes the scratch tablet that a crash may have left.
   *
   * @param forBackup turns a stored state into what a backup shows of it
   */
  public Replays(
      ReplicaHost replicas,
      TabletStore tablets,
      BackupViews views,
      UnaryOperator<StorageSnapshot> forBackup) {
    this.replicas = replicas;
    this.tablets = tablets;
    this.views = views;
    this.forBackup = forBackup;
    tablets.destroy(LogReplay.TABLET);
  }

  private record Order(String backup, String group, RecoveryTarget target) {}

  /** See {@link HistoryViews#replay}. */
  synchronized CompletableFuture<HistoryViews.Status> poll(
      String backup, String group, RecoveryTarget target) {
    Order order = new Order(backup, group, target);
    if (latest.filter(job -> job.order.equals(order)).isEmpty()) {
      Optional<JRaftGroup> replica =
          replicas.replica(group).filter(one -> one.snapshots().history().isPresent());
      if (replica.isEmpty() || thread.isShutdown()) {
        return refused("this node keeps no history of that group");
      }
      if (latest.filter(Job::isWanted).isPresent() || !thread.getQueue().isEmpty()) {
        return refused("another replay is in progress on this node");
      }
      if (!views.renew(backup)) {
        return refused(BackupViews.BACKUPS_MAX + " backups are in progress");
      }
      latest = Optional.of(new Job(order, replica.get()));
      thread.execute(latest.get());
    }
    Job job = latest.orElseThrow();
    if (!job.isWanted()) {
      return refused(job.end.join());
    }
    views.renew(backup);
    return job.result.copy().completeOnTimeout(job.progress, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private static CompletableFuture<HistoryViews.Status> refused(String why) {
    return CompletableFuture.completedFuture(new HistoryViews.Failed(why));
  }

  /** Whether a scratch tablet may exist. */
  boolean isBusy() {
    return thread.getActiveCount() > 0;
  }

  /** Ends a replay before it makes the disk short, which would drop the history. For one thread. */
  void keepWithin(long ampleBytes) {
    latest.ifPresent(job -> {
      job.reservedBytes = Math.max(job.reservedBytes, ampleBytes / RESERVED_PART);
      if (ampleBytes <= job.reservedBytes) {
        job.stop("this node has too little disk space for the replay");
      }
    });
  }

  @Override
  public void close() {
    synchronized (this) {
      thread.shutdown();
      latest.ifPresent(job -> job.stop("the node is stopping"));
    }
    Deadline.after(STEP_TIME.multipliedBy(2)).await(thread::isTerminated);
  }

  private final class Job implements Runnable {
    private final Order order;
    private final JRaftGroup replica;
    private final CompletableFuture<HistoryViews.Status> result = new CompletableFuture<>();

    /** Why the replay, or its view, has ended. */
    private final CompletableFuture<String> end = new CompletableFuture<>();

    private volatile HistoryViews.Running progress = new HistoryViews.Running(0, 0);
    private long reservedBytes;

    Job(Order order, JRaftGroup replica) {
      this.order = order;
      this.replica = replica;
    }

    boolean isWanted() {
      if (!views.isActive(order.backup)) {
        stop("the replay was cancelled");
      } else if (!replicas.replica(order.group).equals(Optional.of(replica))) {
        stop("the replica has stopped");
      }
      return !end.isDone();
    }

    void stop(String why) {
      end.complete(why);
      result.complete(new HistoryViews.Failed(end.join()));
    }

    @Override
    public void run() {
      try {
        replay(replica.snapshots().history().orElseThrow());
      } catch (ReplayFailedException e) {
        LOG.info("{}: no replay to {}: {}", order.group, order.target, e.getMessage());
        stop(e.getMessage());
      } catch (IOException | RuntimeException e) {
        LOG.warn("{}: the replay to {} failed", order.group, order.target, e);
        stop("the replay failed: " + e.getMessage());
      } finally {
        stop("the replay failed");
      }
    }

    private void replay(ReplicaHistory history) throws IOException {
      if (history.windows().stream().noneMatch(window -> window.hasPassed(order.target))) {
        // Entries up to the target may be committed that this replica has not applied.
        replica.hold(Deadline.after(STEP_TIME), Runnable::run).join().close();
      }
      // Machines of its own, so that no metric counts the commands again.
      GroupMachines machines =
          new GroupMachines(new TreeMetrics(new PrometheusRegistry()), holder -> false);
      try (LogReplay replay = new LogReplay(history, order.target, tablets)) {
        StorageSnapshot state = replay.run(machines.machines(order.group), this::applied);
        long lag = TimeRow.read(state).map(TimeRow::lagMillis).orElse(0L);
        BackupView view = views.adopt(order.backup, order.group, forBackup.apply(state));
        result.complete(new HistoryViews.Ready(view, lag, replay.leadMillis()));
        while (isWanted()) {
          end.copy().completeOnTimeout("", POLL_MILLIS, TimeUnit.MILLISECONDS).join();
        }
        views.end(view.id());
      }
    }

    private void applied(long done, long total) {
      progress = new HistoryViews.Running(done, total);
      if (!isWanted()) {
        throw new ReplayFailedException(end.join());
      }
    }
  }
}
