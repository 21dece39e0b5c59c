package io.raftwood.server.redis.cluster;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;

/**
 * The voters of the data groups, as {@code WAIT} asks them. One that answers a linearizable read
 * has every write that was acknowledged before. Thread-safe; no method blocks.
 *
 * @param ofGroup the nodes that vote in a group now, whatever the cluster map wants
 * @param syncedIndex up to where a node has reported a group's log as synced
 */
public record Voters(
    KvGroups groups,
    Function<String, List<String>> ofGroup,
    ToLongBiFunction<String, String> syncedIndex) {
  private static final KvQuery ANY_READ = new KvQuery.Observe(RecordId.key(Bytes.of(0)));
  private static final long POLL_MILLIS = 50;

  /**
   * How many voters of every group, besides one, have its acknowledged writes. Completes on the
   * executor of {@code options} when they are {@code wanted}, when no living voter can add to them,
   * or at the deadline. Never fails.
   *
   * @param synced whether the writes must be on their disks
   * @param heard the nodes that are alive
   * @param options of a linearizable read
   */
  public CompletableFuture<Integer> confirm(
      long wanted, boolean synced, Supplier<Set<String>> heard, RequestOptions options) {
    Set<String> alive = heard.get();
    List<List<Copy>> copies = new ArrayList<>();
    for (KvGroups.Group group : groups.groups()) {
      copies.add(
          ofGroup.apply(group.name()).stream()
              .filter(alive::contains)
              .map(node -> ask(node, group.name(), synced, options))
              .toList());
    }
    Round round = new Round(copies, wanted, heard, options, new CompletableFuture<>());
    for (List<Copy> ofOneGroup : copies) {
      for (Copy copy : ofOneGroup) {
        var unused = copy.index.whenComplete((index, failure) -> round.check());
      }
    }
    round.poll();
    return round.result;
  }

  private Copy ask(String node, String group, boolean synced, RequestOptions options) {
    return new Copy(
        node,
        groups.queryReplica(node, group, ANY_READ, options).thenApply(Replicated::appliedIndex),
        index -> !synced || syncedIndex.applyAsLong(node, group) >= index);
  }

  /** A voter's answer: the log index that it has applied, perhaps before it has synced it. */
  private record Copy(String node, CompletableFuture<Long> index, Predicate<Long> isSafe) {
    boolean isConfirmed() {
      return index.isDone() && !index.isCompletedExceptionally() && isSafe.test(index.join());
    }

    boolean mayConfirm(Set<String> alive) {
      return isConfirmed() || (alive.contains(node) && !index.isCompletedExceptionally());
    }
  }

  private record Round(
      List<List<Copy>> copies,
      long wanted,
      Supplier<Set<String>> heard,
      RequestOptions options,
      CompletableFuture<Integer> result) {
    void check() {
      if (result.isDone()) {
        return;
      }
      Set<String> alive = heard.get();
      int confirmed = replicas(Copy::isConfirmed);
      if (confirmed >= Math.min(wanted, replicas(copy -> copy.mayConfirm(alive)))
          || options.deadline().passed()) {
        result.complete(confirmed);
      }
    }

    private int replicas(Predicate<Copy> counts) {
      long voters =
          copies.stream().mapToLong(all -> all.stream().filter(counts).count()).min().orElse(0);
      return (int) Math.max(0, voters - 1);
    }

    /** A host that dies closes no connection, and reports come without notice. */
    void poll() {
      check();
      if (!result.isDone()) {
        long pause = Math.min(options.deadline().remainingMillis() + 1, POLL_MILLIS);
        CompletableFuture.delayedExecutor(pause, TimeUnit.MILLISECONDS, options.executor())
            .execute(this::poll);
      }
    }
  }
}
