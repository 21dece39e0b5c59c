package io.raftwood.backup;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Pauses the writes of this node's data groups while a backup opens its views. A hold ends by
 * itself, so a client that dies leaves none behind. Thread-safe; never blocks.
 */
public final class WriteHolds {
  /** Well below the default timeout of a write. */
  public static final Duration LONGEST = Duration.ofMillis(3200);

  private final Replicas replicas;
  private final Supplier<CompletableFuture<Void>> timer;
  private final Map<String, CompletableFuture<Void>> ends = new ConcurrentHashMap<>();

  /** Ends all holds that overlap, so that they cannot add up. Guarded by {@code this}. */
  private CompletableFuture<Void> sharedEnd = CompletableFuture.completedFuture(null);

  public WriteHolds(Replicas replicas) {
    this(replicas, () -> after(LONGEST));
  }

  /** {@code timer} makes futures that complete after {@link #LONGEST}. */
  WriteHolds(Replicas replicas, Supplier<CompletableFuture<Void>> timer) {
    this.replicas = replicas;
    this.timer = timer;
  }

  /** This node's replicas of data groups. */
  @FunctionalInterface
  public interface Replicas {
    /**
     * Suspends their proposals until {@code end} completes.
     *
     * @return by group, its revision once the entries in flight are applied, or else at the end
     */
    Map<String, CompletableFuture<Long>> holdWrites(CompletableFuture<Void> end);
  }

  /** Begins a hold in place of the one that {@code backup} has; the revisions by group. */
  public CompletableFuture<Map<String, Long>> hold(String backup, Duration limit) {
    CompletableFuture<Void> end = after(limit).applyToEither(sharedEnd(), done -> done);
    Optional.ofNullable(ends.put(backup, end)).ifPresent(earlier -> earlier.complete(null));
    var unused = end.thenRun(() -> ends.remove(backup, end));
    Map<String, CompletableFuture<Long>> revisions = replicas.holdWrites(end);
    return CompletableFuture.allOf(revisions.values().toArray(new CompletableFuture<?>[0]))
        .thenApply(drained ->
            revisions.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, group -> group.getValue().join())));
  }

  private synchronized CompletableFuture<Void> sharedEnd() {
    if (ends.isEmpty() || sharedEnd.isDone()) {
      sharedEnd = timer.get();
    }
    return sharedEnd;
  }

  private static CompletableFuture<Void> after(Duration time) {
    return new CompletableFuture<Void>()
        .completeOnTimeout(null, time.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Ends the hold of {@code backup}, if it has one. */
  public void release(String backup) {
    Optional.ofNullable(ends.get(backup)).ifPresent(end -> end.complete(null));
  }
}
