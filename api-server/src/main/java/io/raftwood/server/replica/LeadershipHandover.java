package io.raftwood.server.replica;

import io.raftwood.raft.Deadline;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.ReplicaStatus.Role;
import io.raftwood.raft.jraft.JRaftGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leadership transfer before a planned stop: each group led here goes to another voter, so that
 * clients see a pause of milliseconds instead of an election timeout.
 */
public final class LeadershipHandover {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipHandover.class);
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final long POLL_NANOS = 5_000_000;

  /** Short enough for the stop to end in time; a warm-up mostly takes less. */
  private static final Duration WARM_UP_LIMIT = Duration.ofSeconds(10);

  private final ReplicaHost replicas;
  private final Predicate<String> warming;

  /** Prefers successors on nodes that are not {@code warming} up. */
  public LeadershipHandover(ReplicaHost replicas, Predicate<String> warming) {
    this.replicas = replicas;
    this.warming = warming;
  }

  /** Blocks while a group that is led here has only slow successors, for at most ten seconds. */
  public void awaitWarmSuccessors() {
    Deadline end = Deadline.after(WARM_UP_LIMIT);
    if (hasOnlySlowSuccessors()) {
      LOG.info("waiting for another node to warm up, so that it can take over leadership");
    }
    while (hasOnlySlowSuccessors() && !end.passed()) {
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private boolean hasOnlySlowSuccessors() {
    return led().stream().flatMap(group -> target(group.status()).stream()).anyMatch(this::isSlow);
  }

  private boolean isSlow(PeerId peer) {
    return replicas.nodeName(peer).filter(warming).isPresent();
  }

  /** Blocks until nothing is led here any more, for at most five seconds. */
  public void run() {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    List<JRaftGroup> led = led();
    List<CompletableFuture<Void>> begun = new ArrayList<>();
    for (JRaftGroup group : led) {
      target(group.status()).ifPresent(peer -> begun.add(handOver(group, peer)));
    }
    while (!led().isEmpty() && !begun.isEmpty() && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private List<JRaftGroup> led() {
    return replicas.replicas().stream()
        .filter(group -> group.status().role() == Role.LEADER)
        .toList();
  }

  private static CompletableFuture<Void> handOver(JRaftGroup group, PeerId peer) {
    return group
        .control()
        .transferLeadership(peer)
        .exceptionally(
            failure -> {
              LOG.info("{}: leadership transfer failed: {}", group.group(), failure.getMessage());
              return null;
            });
  }

  /** A live voter, preferably a warm one; JRaft itself waits until it has the whole log. */
  private Optional<PeerId> target(ReplicaStatus status) {
    List<PeerId> alive =
        replicas.replica(status.group()).map(JRaftGroup::aliveFollowers).orElse(List.of());
    return status.voters().stream().filter(alive::contains).min(Comparator.comparing(this::isSlow));
  }
}
