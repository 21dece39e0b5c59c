package io.raftwood.kv.compare;

import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult.Observed;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.compare.Comparison.Agreed;
import io.raftwood.kv.compare.Comparison.Copy;
import io.raftwood.kv.compare.Comparison.Diverged;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.SlotsMovedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * One running comparison. The first replica is read at a read index, the second concurrently from
 * its local state: most records do not change between the two. A replica that lacks the other's
 * last write is re-read a few times, at its own read index: a record that is written continuously
 * is never seen equal, and need not be.
 */
final class ComparisonRun {
  private static final int READS_AGAIN = 3;
  private static final long FIRST_PAUSE_MILLIS = 20;
  private static final long LONGEST_PAUSE_MILLIS = 200;

  private final KvGroups groups;
  private final KvGroups.Group group;
  private final KvQuery query;
  private final RequestOptions options;
  private final CopyMemory memory;
  private long pauseMillis = FIRST_PAUSE_MILLIS;

  ComparisonRun(
      KvGroups groups,
      KvGroups.Group group,
      RecordId id,
      RequestOptions options,
      CopyMemory memory) {
    this.memory = memory;
    this.groups = groups;
    this.group = group;
    this.query = new KvQuery.Observe(id);
    this.options = options;
  }

  /**
   * The result of a run.
   *
   * @param settled whether both replicas were seen to hold the same
   */
  record Finding(Comparison comparison, boolean settled) {}

  /** Compares; retries until the deadline while no two replicas reply. */
  CompletableFuture<Finding> run() {
    return firstTwo()
        .thenCompose(copies -> settle(copies.get(0), copies.get(1), READS_AGAIN))
        .exceptionallyCompose(this::again);
  }

  private CompletableFuture<Finding> again(Throwable failure) {
    if (memory.isRefused()) {
      return CompletableFuture.failedFuture(CopyMemory.refusal());
    }
    if (groups.slotEpoch() > options.plannedAt().orElseThrow()) {
      return CompletableFuture.failedFuture(new SlotsMovedException(group.name()));
    }
    if (options.deadline().remainingMillis() <= pauseMillis) {
      return CompletableFuture.failedFuture(failure);
    }
    Executor later =
        CompletableFuture.delayedExecutor(pauseMillis, TimeUnit.MILLISECONDS, options.executor());
    pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, pauseMillis * 2);
    return CompletableFuture.supplyAsync(this::run, later).thenCompose(run -> run);
  }

  /** Two copies; the first two replicas are asked at once. */
  private CompletableFuture<List<Copy>> firstTwo() {
    if (group.hosts().isEmpty()) {
      return gather(0, Optional.empty());
    }
    CompletableFuture<Copy> first = copyOf(0, ReadConsistency.LINEARIZABLE);
    if (group.hosts().size() < 2) {
      return first.thenApply(copy -> List.of(copy, copy));
    }
    CompletableFuture<Copy> second = copyOf(1, ReadConsistency.LOCAL);
    return first
        .handle((copy, failure) ->
            failure == null ? withSecond(copy, second, 2) : gather(1, Optional.empty()))
        .thenCompose(copies -> copies);
  }

  /** With {@code second}, or else with one of the replicas from {@code next} on. */
  private CompletableFuture<List<Copy>> withSecond(
      Copy first, CompletableFuture<Copy> second, int next) {
    return second
        .handle((copy, failure) ->
            failure == null
                ? CompletableFuture.completedFuture(List.of(first, copy))
                : gather(next, Optional.of(first)))
        .thenCompose(copies -> copies);
  }

  /** The copies that are missing, asked for from the replica at {@code at} on. */
  private CompletableFuture<List<Copy>> gather(int at, Optional<Copy> first) {
    if (at >= group.hosts().size()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException(group.name() + ": fewer than two replicas responded"));
    }
    if (first.isPresent()) {
      return withSecond(first.get(), copyOf(at, ReadConsistency.LOCAL), at + 1);
    }
    return copyOf(at, ReadConsistency.LINEARIZABLE)
        .handle((copy, failure) -> gather(at + 1, failure == null ? Optional.of(copy) : first))
        .thenCompose(copies -> copies);
  }

  private CompletableFuture<Copy> copyOf(int at, ReadConsistency consistency) {
    // Split the timeout among the replicas: the first may be the unresponsive one.
    long millis = options.deadline().remainingMillis() / (group.hosts().size() - at);
    return observe(group.hosts().get(at), consistency, Deadline.after(Duration.ofMillis(millis)));
  }

  private CompletableFuture<Copy> observe(
      String node, ReadConsistency consistency, Deadline deadline) {
    if (deadline.passed()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException("the deadline passed before querying " + node));
    }
    if (memory.isRefused()) {
      return CompletableFuture.failedFuture(CopyMemory.refusal());
    }
    RequestOptions asked =
        new RequestOptions(consistency, false, deadline, Optional.empty(), options.executor())
            .plannedAt(options.plannedAt().orElseThrow());
    return groups
        .queryReplica(node, group.name(), query, asked)
        .thenApply(reply -> kept(node, (Observed) reply.value()));
  }

  private Copy kept(String node, Observed observed) {
    memory.reserve(observed.found().map(found -> found.value().length()).orElse(0));
    return new Copy(node, observed);
  }

  private CompletableFuture<Finding> settle(Copy first, Copy second, int readsLeft) {
    switch (CompareVerdict.of(first.observed(), second.observed())) {
      case AGREED:
        return CompletableFuture.completedFuture(new Finding(newer(first, second), true));
      case DIVERGED:
        return CompletableFuture.completedFuture(
            new Finding(new Diverged(group.name(), first, second), false));
      case FIRST_BEHIND:
        return readAgain(first, second, readsLeft, copy -> settle(copy, second, readsLeft - 1));
      default:
        return readAgain(second, first, readsLeft, copy -> settle(first, copy, readsLeft - 1));
    }
  }

  /** If the second read fails, the newer copy is a valid result. */
  private CompletableFuture<Finding> readAgain(Copy behind, Copy ahead, int readsLeft, Next goOn) {
    Finding unsettled = new Finding(newer(ahead, behind), false);
    if (readsLeft == 0) {
      return CompletableFuture.completedFuture(unsettled);
    }
    Deadline half =
        Deadline.after(Duration.ofNanos(Math.max(0, options.deadline().remainingNanos() / 2)));
    return observe(behind.node(), ReadConsistency.LINEARIZABLE, half)
        .handle((copy, failure) ->
            failure == null ? goOn.with(copy) : CompletableFuture.completedFuture(unsettled))
        .thenCompose(found -> found);
  }

  /** How to go on with a copy that was read again. */
  @FunctionalInterface
  private interface Next {
    CompletableFuture<Finding> with(Copy copy);
  }

  private static Agreed newer(Copy one, Copy other) {
    Observed newer =
        one.observed().index() >= other.observed().index() ? one.observed() : other.observed();
    return new Agreed(newer.record(), newer.index());
  }
}
