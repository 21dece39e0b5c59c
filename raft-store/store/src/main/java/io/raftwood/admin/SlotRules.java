package io.raftwood.admin;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ShardingCommand;
import io.raftwood.cluster.growth.Survey;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.slot.SlotRule;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Changes the cluster's slot rule through {@code admin}. Results say why that was refused. */
public record SlotRules(ClusterAdmin admin) {
  private static final Executor LATER =
      CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);

  /**
   * Asks for the hash tags of {@code rule}. With several data groups the cluster then checks all
   * names.
   */
  public CompletableFuture<Optional<String>> begin(SlotRule rule, Deadline deadline) {
    return propose(new ShardingCommand.SetRule(rule.in(0), false), deadline);
  }

  /** Asks for no hash tags, unless requests that were seen need them and that is not forced. */
  public CompletableFuture<Optional<String>> dropTags(boolean force, Deadline deadline) {
    if (force || !sharding().rule().hashTags()) {
      return begin(SlotRule.WHOLE_NAME, deadline);
    }
    return admin
        .growth()
        .look()
        .thenApply(Survey::hashTagsObstacle)
        .thenCompose(unlessRefused(() -> begin(SlotRule.WHOLE_NAME, deadline)));
  }

  /**
   * Asks for other pins. With several data groups the cluster then checks those databases' names.
   *
   * @param force whether to go on although requests that were seen would break
   */
  public CompletableFuture<Optional<String>> begin(
      ShardingCommand.SetPins pins, boolean force, Deadline deadline) {
    if (force) {
      return propose(pins, deadline);
    }
    return admin
        .growth()
        .look()
        .thenApply(survey -> {
          SlotRule now = survey.map().sharding().rule();
          return Optional.of(pins.appliedTo(now))
              .filter(next -> !next.equals(now))
              .flatMap(survey::ruleObstacle);
        })
        .thenCompose(unlessRefused(() -> propose(pins, deadline)));
  }

  private CompletableFuture<Optional<String>> propose(ClusterCommand command, Deadline deadline) {
    return admin
        .propose(command, deadline)
        .thenApply(result ->
            result instanceof ClusterResult.InvalidPlacement refused
                ? Optional.of(refused.reason())
                : Optional.empty());
  }

  CompletableFuture<Optional<String>> set(SlotRule rule, DatabaseSet unused, Deadline deadline) {
    return begin(rule, deadline)
        .thenCompose(unlessRefused(() -> await(now -> now.hashTags() == rule.hashTags(), deadline)))
        .thenCompose(unlessRefused(() -> adoptPins(rule.pins(), unused, deadline)));
  }

  private CompletableFuture<Optional<String>> adoptPins(
      Map<Integer, Integer> pins, DatabaseSet unused, Deadline deadline) {
    Sharding now = sharding();
    Map<Integer, Integer> pinned = new TreeMap<>(pins);
    pinned.keySet().removeIf(n -> now.rule().pins().containsKey(n) && !now.hasDefaultPin(n));
    // A new cluster with several groups may have yet to set its default pins. One group decides
    // when it splits.
    boolean several = admin.clusterMap().filter(map -> map.dataGroups().size() > 1).isPresent();
    Set<Integer> spread =
        DatabaseSet.ALL.numbers().stream()
            .filter(n -> several ? now.isOpen(n) : now.hasDefaultPin(n))
            .filter(n -> !pins.containsKey(n) && !unused.contains(n))
            .collect(Collectors.toSet());
    var change = new ShardingCommand.SetPins(pinned, spread);
    return pinned.isEmpty() && spread.isEmpty()
        ? CompletableFuture.completedFuture(Optional.empty())
        : propose(change, deadline)
            .thenCompose(
                unlessRefused(() -> await(rule -> change.appliedTo(rule).equals(rule), deadline)));
  }

  private static Function<Optional<String>, CompletableFuture<Optional<String>>> unlessRefused(
      Supplier<CompletableFuture<Optional<String>>> next) {
    return refusal -> refusal.isPresent() ? CompletableFuture.completedFuture(refusal) : next.get();
  }

  private CompletableFuture<Optional<String>> await(Predicate<SlotRule> wanted, Deadline deadline) {
    Sharding now = sharding();
    if (!now.ruleChange().isInProgress()) {
      return CompletableFuture.completedFuture(
          wanted.test(now.rule()) ? Optional.empty() : Optional.of(now.ruleChange().obstacle()));
    }
    if (deadline.passed()) {
      throw new OutcomeUnknownException(now.ruleChange().activity());
    }
    return CompletableFuture.runAsync(() -> {}, LATER).thenCompose(due -> await(wanted, deadline));
  }

  private Sharding sharding() {
    return admin.clusterMap().map(ClusterMap::sharding).orElse(Sharding.INITIAL);
  }
}
