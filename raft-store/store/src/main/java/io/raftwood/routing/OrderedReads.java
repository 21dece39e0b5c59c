package io.raftwood.routing;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.StampQuery;
import io.raftwood.raft.failure.OverloadedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Queries that take effect in their order, across groups.
 *
 * <p>A <em>run</em> of consecutive queries of one group is one message, and runs can be sent one
 * after another. Many runs are read by a double collect instead: all groups are asked at once, and
 * when all have replied, again. A query that has not changed takes effect at the moment between the
 * two rounds. The first one that has changed takes effect in the second round, with the rest of its
 * run, and the later ones start over.
 *
 * <p>Used once. Each step begins when the one before has ended.
 */
final class OrderedReads {
  /** No budget counts the results that wait for a further round. */
  private static final int HELD_BYTES_MAX = 1 << 20;

  /** Leaves room for the stamp query, since a double collect has at least two groups. */
  private static final int WINDOW_MAX = BundleCodec.QUERIES_MAX;

  private final RequestRouter router;
  private final List<Read> open;
  private final RequestOptions options;

  /** Of each round: a group without a leader must not use up the time of the others. */
  private final Duration timeout;

  /** How many queries are collected at once. It shrinks if they keep changing. */
  private int window = WINDOW_MAX;

  private long heldBytes;

  /**
   * A query that waits for its reply.
   *
   * @param keys see {@link io.raftwood.raft.Bundle#orderNextQuery}
   */
  record Read(
      String group,
      Supplier<Optional<String>> owner,
      Query query,
      Supplier<List<Bytes>> keys,
      RequestOptions options,
      CompletableFuture<Replicated<Bytes>> reply) {}

  /** What a round has found for one query, with its group's revision before it. */
  private record Found(Replicated<Bytes> result, long revision, long stamp) {
    /** Stamps show a change that was undone again. An expiry shows only in the results. */
    boolean confirms(Found earlier) {
      return stamp <= earlier.revision && result.value().equals(earlier.result.value());
    }
  }

  /** All {@code reads} have the same options, and their groups are those of {@code slotEpoch}. */
  OrderedReads(RequestRouter router, List<Read> reads, int slotEpoch) {
    this.router = router;
    this.open = new ArrayList<>(reads);
    this.options = reads.get(0).options().plannedAt(slotEpoch);
    this.timeout = Duration.ofNanos(options.deadline().remainingNanos());
  }

  /** Sends the queries that have no reply yet. */
  void send() {
    open.removeIf(read -> read.reply().isDone());
    if (open.isEmpty()) {
      return;
    }
    if (heldBytes > HELD_BYTES_MAX) {
      fail(open, tooLong());
      return;
    }
    List<Read> all = List.copyOf(open.subList(0, Math.min(open.size(), WINDOW_MAX)));
    List<Read> reads = all.subList(0, Math.min(all.size(), window));
    if (endOfRun(reads, endOfRun(reads, 0)) < reads.size() && mayCollect(reads)) {
      round(reads, true, first -> collectAgain(reads, first));
    } else {
      List<Read> run = all.subList(0, endOfRun(all, 0));
      window++;
      round(run, false, found -> finish(run, found));
    }
  }

  private static boolean mayCollect(List<Read> reads) {
    return reads.stream().noneMatch(read -> read.group().equals(RoutedBundle.UNKNOWN));
  }

  private void collectAgain(List<Read> reads, Map<Integer, Found> first) {
    int start = endOfRun(reads, 0);
    long bytes = first.values().stream().mapToLong(one -> one.result().value().length()).sum();
    if (first.size() < reads.size() || bytes > HELD_BYTES_MAX) {
      window = 0;
      finish(reads.subList(0, start), first);
      return;
    }
    reply(reads.subList(0, start), first);
    List<Read> rest = reads.subList(start, reads.size());
    round(
        rest,
        true,
        second -> {
          int same = 0;
          while (second.containsKey(same) && second.get(same).confirms(first.get(start + same))) {
            same++;
          }
          int end = endOfRun(rest, same);
          window = 2 * (start + end);
          finish(rest.subList(0, end), second);
        });
  }

  /** Queries whose group is unknown may belong to different groups, so each is a run. */
  private static int endOfRun(List<Read> reads, int start) {
    int end = Math.min(start + 1, reads.size());
    while (end < reads.size()
        && reads.get(end).group().equals(reads.get(start).group())
        && !reads.get(end).group().equals(RoutedBundle.UNKNOWN)) {
      end++;
    }
    return end;
  }

  private void finish(List<Read> reads, Map<Integer, Found> found) {
    reply(reads, found);
    send();
  }

  private void reply(List<Read> reads, Map<Integer, Found> found) {
    for (int i = 0; i < reads.size(); i++) {
      Found one = found.get(i);
      if (one == null) {
        reads.get(i).reply().completeExceptionally(tooLong());
      } else {
        heldBytes += one.result().value().length();
        reads.get(i).reply().complete(one.result());
      }
    }
  }

  /**
   * Asks all groups of {@code reads} at once, and gives {@code then} the results by position. Those
   * behind long ones are missing. If a group fails, so do all its open queries.
   */
  private void round(List<Read> reads, boolean stamped, Consumer<Map<Integer, Found>> then) {
    Map<String, List<Integer>> byGroup = new LinkedHashMap<>();
    for (int i = 0; i < reads.size(); i++) {
      byGroup.computeIfAbsent(reads.get(i).group(), group -> new ArrayList<>()).add(i);
    }
    Map<Integer, Found> found = new HashMap<>();
    CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
    for (List<Integer> positions : byGroup.values()) {
      all =
          all.thenAcceptBoth(
              ask(positions.stream().map(reads::get).toList(), stamped),
              (before, results) -> {
                for (int i = 0; i < results.size(); i++) {
                  found.put(positions.get(i), results.get(i));
                }
              });
    }
    all.thenRun(() -> then.accept(found))
        .exceptionally(failure -> {
          fail(open, failure);
          return null;
        });
  }

  private CompletableFuture<List<Found>> ask(List<Read> ofGroup, boolean stamped) {
    List<Query> queries = new ArrayList<>();
    List<List<Bytes>> keys =
        stamped ? ofGroup.stream().map(read -> read.keys().get()).toList() : List.of();
    if (stamped) {
      queries.add(StampQuery.of(keys));
    }
    ofGroup.forEach(read -> queries.add(read.query()));
    Read first = ofGroup.get(0);
    return router
        .read(
            first.owner(),
            queries.size() == 1 ? first.query() : BundleCodec.ofQueries(queries),
            options.until(Deadline.after(timeout)))
        .thenApply(done -> found(parts(done, queries.size()), keys))
        .exceptionally(failure -> {
          fail(open.stream().filter(one -> one.group().equals(first.group())).toList(), failure);
          return List.of();
        });
  }

  private static List<Replicated<Bytes>> parts(Replicated<Bytes> done, int count) {
    return count == 1
        ? List.of(done)
        : BundleCodec.parts(done.value(), count).stream()
            .map(part -> new Replicated<>(part, done.appliedIndex(), done.stale()))
            .toList();
  }

  /** The first of {@code parts} has the stamps of {@code keys}, unless none were asked for. */
  private static List<Found> found(List<Replicated<Bytes>> parts, List<List<Bytes>> keys) {
    if (keys.isEmpty()) {
      return parts.stream().map(part -> new Found(part, 0, Long.MAX_VALUE)).toList();
    }
    StampQuery.Result group = StampQuery.result(parts.get(0).value());
    List<Found> found = new ArrayList<>();
    for (int i = 0; i < parts.size() - 1; i++) {
      long stamp = keys.get(i).isEmpty() ? Long.MAX_VALUE : group.stamps().get(i);
      found.add(new Found(parts.get(i + 1), group.revision(), stamp));
    }
    return found;
  }

  private static OverloadedException tooLong() {
    return new OverloadedException("the replies before it are too long");
  }

  private static void fail(List<Read> reads, Throwable failure) {
    reads.forEach(read -> read.reply().completeExceptionally(ForwardService.known(failure)));
  }
}
