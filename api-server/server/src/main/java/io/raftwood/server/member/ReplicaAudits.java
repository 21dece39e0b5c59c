package io.raftwood.server.member;

import io.raftwood.admin.GroupCheck;
import io.raftwood.admin.JobProgress;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.membership.check.HashCheck;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.jraft.ContainedExceptions.Step;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.server.replica.ReplicaHost;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares each unverified replica of this node with the others of its group, and quarantines it if
 * it differs from their majority. A node judges only its own replicas. Ticked by one thread.
 */
public final class ReplicaAudits {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaAudits.class);
  private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration TIMEOUT_MAX = Duration.ofHours(1);

  /** An audit reads the whole group: a client that repeats its command must not keep disks busy. */
  private static final int PAUSE_FACTOR = 4;

  private static final Duration PAUSE_MIN = Duration.ofSeconds(2);
  private static final Duration UNDECIDED_PAUSE_MAX = Duration.ofMinutes(5);

  private final String self;
  private final ClusterDirectory cluster;
  private final ReplicaHost replicas;
  private final HashCheck hashes;
  private final Executor lifecycle;
  private final Map<String, CompletableFuture<Next>> audits = new HashMap<>();

  /**
   * The next audit of a group, if one is needed.
   *
   * @param start its earliest start
   * @param timeout for a replica that shows no progress; doubled after each audit without a verdict
   */
  private record Next(Deadline start, Duration timeout) {
    static final Next FIRST = new Next(Deadline.after(Duration.ZERO), FIRST_TIMEOUT);
  }

  /** Replicas are stopped on {@code lifecycle}. */
  public ReplicaAudits(
      String self,
      ClusterDirectory cluster,
      ReplicaHost replicas,
      HashCheck hashes,
      Executor lifecycle) {
    this.self = self;
    this.cluster = cluster;
    this.replicas = replicas;
    this.hashes = hashes;
    this.lifecycle = lifecycle;
  }

  /** Begins the audits that are due; does not block. */
  public void tick() {
    for (JRaftGroup replica : replicas.replicas()) {
      Step step = replica.contained().step();
      if (step == Step.ANNOUNCE || step == Step.COMPARE) {
        CompletableFuture<Next> last = audits.get(replica.group());
        Optional.ofNullable(last == null ? Next.FIRST : last.getNow(null))
            .filter(next -> next.start().passed())
            .ifPresent(next -> audits.put(replica.group(), audit(replica, next.timeout())));
      }
    }
  }

  private CompletableFuture<Next> audit(JRaftGroup replica, Duration timeout) {
    long begun = System.nanoTime();
    Deadline deadline = Deadline.after(timeout);
    CompletableFuture<?> announced =
        replica.contained().step() == Step.ANNOUNCE
            ? hashes.requestAudit(replica.group(), deadline)
            : CompletableFuture.completedFuture(null);
    return announced
        .thenCompose(done -> compare(replica, JobProgress.whileAdvancing(timeout)))
        .exceptionally(failure -> {
          LOG.warn("{}: the replicas cannot be compared: {}", replica.group(), failure.toString());
          return false;
        })
        .thenApply(decided -> next(decided, timeout, Duration.ofNanos(System.nanoTime() - begun)));
  }

  private static Next next(boolean decided, Duration timeout, Duration took) {
    if (decided) {
      return new Next(Deadline.after(took.multipliedBy(PAUSE_FACTOR).plus(PAUSE_MIN)), timeout);
    }
    return new Next(
        Deadline.after(shorter(timeout.dividedBy(2), UNDECIDED_PAUSE_MAX)),
        shorter(timeout.multipliedBy(2), TIMEOUT_MAX));
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  /** Completes with whether there is a verdict. */
  private CompletableFuture<Boolean> compare(JRaftGroup replica, JobProgress progress) {
    ClusterMap map = cluster.map().orElseThrow();
    GroupRecord group = map.group(replica.group()).orElseThrow();
    return hashes.check(map, group, progress).thenApply(check -> judge(replica, group, check));
  }

  private boolean judge(JRaftGroup replica, GroupRecord group, GroupCheck check) {
    Optional<Boolean> agrees = check.agreesWithMajority(self, group.voters());
    if (agrees.isEmpty()) {
      LOG.warn("{}: no majority of the replicas is known to be equal: {}", group.name(), check);
    } else if (agrees.get()) {
      LOG.info("{}: equal to the majority at index {}", group.name(), check.index());
      replica.contained().verified(check.index());
    } else {
      LOG.error(
          "DIVERGENCE in {}: this replica differs from the majority and is quarantined: {}; see"
              + " docs/operations/cluster.md, Divergence",
          group.name(),
          check);
      lifecycle.execute(() -> replicas.quarantine(replica));
    }
    return agrees.isPresent();
  }
}
