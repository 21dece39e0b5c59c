package io.raftwood.kv.size;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.LevelTooLowException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Asks the data groups about their tables and trees. Below feature level 10 they cannot be asked,
 * and results are empty. Thread-safe; nothing blocks.
 *
 * @param executor for long reads
 */
public record ClusterHoldings(KvGroups groups, GroupClient client, Executor executor) {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** The executor's queue has no room for all groups of a large cluster. */
  private static final int AT_ONCE = 8;

  /**
   * What the cluster has.
   *
   * @param databases by number
   * @param unavailable the groups that have not replied
   */
  public record Totals(List<Holdings> databases, List<String> unavailable) {}

  /** A group that does not reply in time is listed as unavailable. */
  public CompletableFuture<Optional<Totals>> totals() {
    int epoch = groups.slotEpoch();
    List<KvGroups.Group> all = groups.groups();
    List<CompletableFuture<Bytes>> replies =
        ask(
            all,
            Holdings.QUERY,
            () -> RequestOptions.linearizable(Deadline.after(TIMEOUT), executor).plannedAt(epoch));
    return allOf(replies)
        .handle((_, failure) -> {
          if (failure != null && groups.slotEpoch() > epoch) {
            return totals();
          }
          return CompletableFuture.completedFuture(
              isTooEarly(failure) ? Optional.<Totals>empty() : Optional.of(sum(all, replies)));
        })
        .thenCompose(Function.identity());
  }

  private static Totals sum(List<KvGroups.Group> asked, List<CompletableFuture<Bytes>> replies) {
    List<Holdings> sums = new ArrayList<>(Collections.nCopies(KvLimits.DATABASES, Holdings.NONE));
    List<String> unavailable = new ArrayList<>();
    for (int i = 0; i < replies.size(); i++) {
      if (replies.get(i).isCompletedExceptionally()) {
        unavailable.add(asked.get(i).name());
        continue;
      }
      List<Holdings> part = Holdings.RESULT.decode(replies.get(i).join());
      for (int database = 0; database < part.size(); database++) {
        sums.set(database, sums.get(database).plus(part.get(database)));
      }
    }
    return new Totals(sums, unavailable);
  }

  /** A page of {@code listing}, in which each table has what all groups have of it. */
  public CompletableFuture<Optional<SizeListing.Page>> page(
      SizeListing listing, RequestOptions options) {
    return groups
        .replanning(options, planned -> merged(listing, planned))
        .thenApply(Optional::of)
        .exceptionallyCompose(failure ->
            isTooEarly(failure)
                ? CompletableFuture.completedFuture(Optional.empty())
                : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<SizeListing.Page> merged(SizeListing listing, RequestOptions planned) {
    List<KvGroups.Group> holders =
        KvGroups.holding(listing.database(), groups.groups(), groups.rule(), groups.nextRule());
    List<CompletableFuture<Bytes>> replies = ask(holders, listing.toQuery(), () -> planned);
    return allOf(replies)
        .thenApply(_ ->
            SizeListing.Page.merge(
                replies.stream()
                    .map(reply -> SizeListing.Page.LAYOUT.decode(reply.join()))
                    .toList()));
  }

  private List<CompletableFuture<Bytes>> ask(
      List<KvGroups.Group> asked, Query query, Supplier<RequestOptions> options) {
    List<CompletableFuture<Bytes>> replies = new ArrayList<>();
    for (KvGroups.Group group : asked) {
      CompletableFuture<?> turn =
          replies.size() < AT_ONCE
              ? CompletableFuture.completedFuture(null)
              : replies.get(replies.size() - AT_ONCE);
      replies.add(
          turn.handle((_, _) -> group.slots().from())
              .thenComposeAsync(slot -> client.read(slot, query, options.get()), executor)
              .thenApply(Replicated::value));
    }
    return replies;
  }

  private static CompletableFuture<Void> allOf(List<CompletableFuture<Bytes>> replies) {
    return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new));
  }

  private static boolean isTooEarly(Throwable failure) {
    return failure != null && Futures.cause(failure) instanceof LevelTooLowException;
  }
}
