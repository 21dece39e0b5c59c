package io.raftwood.admin;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Ownership;
import io.raftwood.raft.SlotRule;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Changes the cluster's slot rule through {@code admin}. Results say why that was refused. */
public record SlotRules(ClusterAdmin admin) {
  private static final Executor LATER =
      CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);

  /** Asks for {@code rule}. With several data groups the cluster then checks all names. */
  public CompletableFuture<Optional<String>> begin(SlotRule rule, Deadline deadline) {
    if (admin.levels().level() < Ownership.LEVEL) {
      return !rule.hashTags() && sharding().equals(Sharding.INITIAL)
          ? CompletableFuture.completedFuture(Optional.empty())
          : CompletableFuture.failedFuture(
              new LevelTooLowException(
                  "hash tags need feature level %d; 'raftwood admin level' says what is missing"
                      .formatted(Ownership.LEVEL)));
    }
    return admin
        .propose(new ClusterCommand.SetRule(rule, false), deadline)
        .thenApply(
            result ->
                result instanceof ClusterResult.InvalidPlacement refused
                    ? Optional.of(refused.reason())
                    : Optional.empty());
  }

  CompletableFuture<Optional<String>> set(SlotRule rule, Deadline deadline) {
    return begin(rule, deadline)
        .thenCompose(
            refusal ->
                refusal.isPresent()
                    ? CompletableFuture.completedFuture(refusal)
                    : await(rule, deadline));
  }

  private CompletableFuture<Optional<String>> await(SlotRule rule, Deadline deadline) {
    Sharding now = sharding();
    if (!now.ruleChange().isInProgress()) {
      return CompletableFuture.completedFuture(
          now.rule().hashTags() == rule.hashTags()
              ? Optional.empty()
              : Optional.of(now.ruleChange().obstacle()));
    }
    if (deadline.passed()) {
      throw new OutcomeUnknownException("hash tags are still being turned on or off");
    }
    return CompletableFuture.runAsync(() -> {}, LATER).thenCompose(due -> await(rule, deadline));
  }

  private Sharding sharding() {
    return admin.clusterMap().map(ClusterMap::sharding).orElse(Sharding.INITIAL);
  }
}
