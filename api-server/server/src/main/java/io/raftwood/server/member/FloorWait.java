package io.raftwood.server.member;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.level.FeatureLevel;
import io.raftwood.membership.join.JoinOutcome;
import io.raftwood.membership.level.FloorCheck;
import io.raftwood.membership.level.LevelFile;
import io.raftwood.server.replica.ReplicaHost;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a node with an old data directory between its handshake and the start of its replicas, for
 * as long as {@link FloorCheck} objects. Until then the former release can take the directory back.
 */
public final class FloorWait {
  private static final Logger LOG = LoggerFactory.getLogger(FloorWait.class);
  private static final long PAUSE_MILLIS = 500;

  private final LevelFile noted;
  private final ReplicaHost replicas;
  private final FloorCheck check;
  private final ScheduledExecutorService ticker;
  private volatile Optional<String> obstacle = Optional.empty();

  FloorWait(
      LevelFile noted, ReplicaHost replicas, FloorCheck check, ScheduledExecutorService ticker) {
    this.noted = noted;
    this.replicas = replicas;
    this.check = check;
    this.ticker = ticker;
  }

  /** Completes with the same outcome once the replicas may start. */
  public CompletableFuture<JoinOutcome> passed(JoinOutcome outcome) {
    if (!(outcome instanceof JoinOutcome.Joined member) || !isBelowFloor()) {
      return CompletableFuture.completedFuture(outcome);
    }
    CompletableFuture<Void> passed = new CompletableFuture<>();
    ask(newestMap(member), passed);
    return passed.thenApply(done -> outcome);
  }

  /** What this node is waiting for. */
  Optional<String> obstacle() {
    return obstacle;
  }

  /** A member that has passed already may have this node note the level meanwhile. */
  private boolean isBelowFloor() {
    return noted.level() < FeatureLevel.OLDEST_SERVED;
  }

  /** After a full stop no member runs a replica, so none has told a map. */
  private ClusterMap newestMap(JoinOutcome.Joined member) {
    ClusterMap initial = member.initialMap();
    return member
        .map()
        .or(replicas::mapToCome)
        .filter(map -> map.clusterId().equals(initial.clusterId()))
        .orElse(initial);
  }

  private void ask(ClusterMap map, CompletableFuture<Void> passed) {
    check
        .obstacle(map)
        .thenAcceptAsync(
            found -> {
              if (mustWait(found)) {
                ticker.schedule(() -> ask(map, passed), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
              } else {
                passed.complete(null);
              }
            },
            ticker)
        .exceptionally(failure -> {
          passed.completeExceptionally(failure);
          return null;
        });
  }

  private boolean mustWait(Optional<String> found) {
    Optional<String> reason = found.filter(any -> isBelowFloor());
    if (reason.isEmpty()) {
      noted.raise(FeatureLevel.OLDEST_SERVED);
    } else if (!reason.equals(obstacle)) {
      LOG.warn("no replica starts: {}", reason.get());
    }
    obstacle = reason;
    return reason.isPresent();
  }
}
