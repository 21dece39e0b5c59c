package io.raftwood.routing;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Command;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.RetryKey;
import io.raftwood.raft.RetryKeys;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.raft.queue.ProposalQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * A {@link Bundle} that batches requests by group. A group's commands are sent as a few {@link
 * BundleCodec} commands, sequentially, to keep their order; its queries are sent at once, unless
 * they are {@link OrderedReads}. After a split, what was not applied is regrouped in its original
 * order.
 */
final class RoutedBundle implements Bundle {
  /** A bundle fills one log entry at most, unless its first command alone does. */
  private static final int BYTES_MAX = ProposalQueue.BYTES_PER_ENTRY;

  /** The placeholder group while the cluster map is unknown or the slot rule changes. */
  static final String UNKNOWN = "";

  private final RequestRouter router;
  private final Optional<RetryKeys> keys;
  private final Map<String, List<Asked<Command>>> commands = new LinkedHashMap<>();
  private final Map<Reading, List<Asked<Query>>> queries = new LinkedHashMap<>();

  private final List<Asked<Command>> inOrder = new ArrayList<>();
  private final List<OrderedReads.Read> ordered = new ArrayList<>();
  private final int slotEpoch;
  private boolean atomic;
  private boolean sent;
  private boolean counted;
  private Optional<Object> nextKind = Optional.empty();
  private Optional<Supplier<List<Bytes>>> nextKeys = Optional.empty();

  /** By group, the kind that all its commands have, if there is one; see {@link #orderNext}. */
  private final Map<String, Optional<Object>> kinds = new HashMap<>();

  private final Fate fate;

  /** Whether a command was left out: none that was added later may overtake it. */
  private boolean stopped;

  /** What has become of an atomic bundle; shared with the bundles that repeat it. */
  private static final class Fate {
    /** Why a split has made it fail. */
    volatile Optional<String> parted = Optional.empty();

    volatile boolean rolledBack;
  }

  /** The fields that all queries of one message share. */
  private record Reading(String group, ReadConsistency consistency, boolean staleFallback) {}

  /** A command or query that waits for its reply. */
  private record Asked<T>(
      Supplier<Optional<String>> owner,
      T what,
      Optional<Object> kind,
      RequestOptions options,
      CompletableFuture<Replicated<Bytes>> reply) {}

  RoutedBundle(RequestRouter router, Optional<RetryKeys> keys) {
    this(router, keys, new Fate());
  }

  private RoutedBundle(RequestRouter router, Optional<RetryKeys> keys, Fate fate) {
    this.fate = fate;
    this.router = router;
    this.keys = keys;
    this.slotEpoch = router.locator().slotEpoch();
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> add(
      Supplier<Optional<String>> owner, Command command, RequestOptions options) {
    Asked<Command> asked =
        new Asked<>(owner, command, nextKind, options.alone(), new CompletableFuture<>());
    nextKind = Optional.empty();
    gatherCommand(asked);
    return asked.reply();
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> add(
      Supplier<Optional<String>> owner, Query query, RequestOptions options) {
    Asked<Query> asked =
        new Asked<>(owner, query, Optional.empty(), options.alone(), new CompletableFuture<>());
    if (nextKeys.isEmpty() || TestFault.READS_UNORDERED.active()) {
      gatherQuery(asked);
    } else {
      groupOf(asked)
          .map(group ->
              new OrderedReads.Read(
                  group, owner, query, nextKeys.get(), asked.options(), asked.reply()))
          .ifPresent(ordered::add);
      nextKeys = Optional.empty();
    }
    return asked.reply();
  }

  @Override
  public void orderNext(Optional<Object> kind) {
    nextKind = kind;
  }

  @Override
  public void orderNextQuery(Supplier<List<Bytes>> named) {
    nextKeys = Optional.of(named);
  }

  private boolean couldOvertake(String group, Optional<Object> kind) {
    return kind.isPresent()
        && kinds.entrySet().stream()
            .filter(other -> !other.getKey().equals(group) || group.equals(UNKNOWN))
            .anyMatch(other -> !other.getValue().equals(kind));
  }

  private void gatherCommand(Asked<Command> asked) {
    Optional<String> group = stopped ? Optional.empty() : groupOf(asked);
    stopped = group.isEmpty() || couldOvertake(group.get(), asked.kind());
    if (stopped) {
      asked.reply().completeExceptionally(new SlotsMovedException("an earlier command's group"));
    } else {
      commands.computeIfAbsent(group.get(), key -> new ArrayList<>()).add(asked);
      inOrder.add(asked);
      kinds.merge(
          group.get(), asked.kind(), (one, next) -> one.equals(next) ? one : Optional.empty());
    }
  }

  private void gatherQuery(Asked<Query> asked) {
    groupOf(asked)
        .map(group ->
            new Reading(group, asked.options().consistency(), asked.options().staleFallback()))
        .ifPresent(
            reading -> queries.computeIfAbsent(reading, key -> new ArrayList<>()).add(asked));
  }

  /** Empty for a request that cannot follow a split; it has failed then. */
  private Optional<String> groupOf(Asked<?> asked) {
    try {
      String group = asked.owner().get().orElse(UNKNOWN);
      router.slotEpochOf(group, asked.options());
      return Optional.of(group);
    } catch (SlotsMovedException e) {
      asked.reply().completeExceptionally(e);
      return Optional.empty();
    }
  }

  @Override
  public Optional<String> split() {
    if (atomic && sent) {
      return fate.parted;
    }
    atomic = true;
    if (commands.containsKey(UNKNOWN)) {
      // The batch may be valid, so it fails with a retryable error when it is sent.
      return Optional.empty();
    }
    if (commands.size() > 1) {
      return Optional.of("the commands belong to " + commands.size() + " groups");
    }
    for (List<Asked<Command>> ofGroup : commands.values()) {
      if (ofGroup.size() > BundleCodec.COMMANDS_MAX) {
        return Optional.of("more than " + BundleCodec.COMMANDS_MAX + " commands");
      }
      if (ofGroup.stream().mapToLong(RoutedBundle::bytes).sum() > BYTES_MAX) {
        return Optional.of("more than " + BYTES_MAX + " bytes of keys and values");
      }
    }
    return Optional.empty();
  }

  @Override
  public boolean isRolledBack() {
    return fate.rolledBack;
  }

  @Override
  public void send() {
    sent = true;
    if (!ordered.isEmpty()) {
      new OrderedReads(router, ordered, slotEpoch).send();
    }
    if (router.locator().slotEpoch() != slotEpoch) {
      // Two commands on one key may have been gathered for different groups.
      resend(inOrder, queries.values().stream().flatMap(List::stream).toList());
    } else if (atomic && commands.containsKey(UNKNOWN)) {
      fail(inOrder, router.noGroup());
      queries.values().forEach(reads -> fail(reads, router.noGroup()));
    } else {
      if (atomic && !counted) {
        counted = true;
        router.countTogether("/batch", inOrder.stream().map(Asked::owner).toList());
      }
      if (!atomic && keys.isEmpty()) {
        failRefused(commands.values(), router.rules()::refusal);
        failRefused(queries.values(), router.rules()::refusal);
      }
      commands.forEach((group, all) ->
          sendNext(parts(all, most(group, BundleCodec.COMMANDS_MAX), RoutedBundle::bytes)));
      queries.forEach((reading, all) ->
          parts(all, most(reading.group(), BundleCodec.QUERIES_MAX), asked -> 0)
              .forEach(part -> TestFault.sendQueries(() -> ask(part))));
    }
    // A caller that keeps the bundle must not retain large replies through it.
    commands.clear();
    inOrder.clear();
    queries.clear();
    ordered.clear();
  }

  /** A request above the cluster's level must not take the independent ones beside it along. */
  private static <T> void failRefused(
      Collection<List<Asked<T>>> groups, Function<T, Optional<ReplicationException>> rule) {
    for (List<Asked<T>> all : groups) {
      all.removeIf(asked -> {
        Optional<ReplicationException> refusal = rule.apply(asked.what());
        refusal.ifPresent(asked.reply()::completeExceptionally);
        return refusal.isPresent();
      });
    }
    groups.removeIf(List::isEmpty);
  }

  private void resend(List<Asked<Command>> writes, List<Asked<Query>> reads) {
    RoutedBundle again = new RoutedBundle(router, keys, fate);
    again.counted = counted;
    writes.forEach(again::gatherCommand);
    reads.forEach(again::gatherQuery);
    if (atomic && again.split().isPresent()) {
      fate.parted = again.split();
      SlotsMovedException apart = new SlotsMovedException("the batch's group");
      fail(writes, apart);
      fail(reads, apart);
    } else {
      again.send();
    }
  }

  private boolean hasMoved(Throwable failure) {
    return failure != null
        && SlotsMovedException.isCauseOf(failure)
        && router.locator().slotEpoch() != slotEpoch;
  }

  /** Requests whose group is unknown may belong to different groups, so they are sent singly. */
  private static int most(String group, int max) {
    return group.equals(UNKNOWN) ? 1 : max;
  }

  private static int bytes(Asked<Command> asked) {
    return asked.what().payload().length();
  }

  private static <T> Deque<List<Asked<T>>> parts(
      List<Asked<T>> all, int most, ToIntFunction<Asked<T>> size) {
    Deque<List<Asked<T>>> parts = new ArrayDeque<>();
    List<Asked<T>> part = new ArrayList<>();
    long bytes = 0;
    for (Asked<T> asked : all) {
      bytes += size.applyAsInt(asked);
      if (part.size() == most || !part.isEmpty() && bytes > BYTES_MAX) {
        parts.add(part);
        part = new ArrayList<>();
        bytes = size.applyAsInt(asked);
      }
      part.add(asked);
    }
    parts.add(part);
    return parts;
  }

  private void sendNext(Deque<List<Asked<Command>>> parts) {
    List<Asked<Command>> part = parts.poll();
    if (part == null) {
      return;
    }
    write(part)
        .whenComplete((done, failure) -> {
          if (hasMoved(failure)) {
            resend(
                Stream.concat(Stream.of(part), parts.stream()).flatMap(List::stream).toList(),
                List.of());
            return;
          }
          fate.rolledBack = atomic && failure == null && BundleCodec.isRolledBack(done.value());
          Optional<List<Bytes>> some =
              failure == null && !fate.rolledBack ? beforeCrowded(part, done) : Optional.empty();
          // After the deadline the crowded commands stay without a result, and so are overloaded.
          int ended =
              some.filter(_ -> !part.getFirst().options().deadline().passed())
                  .map(List::size)
                  .orElse(part.size());
          if (ended < part.size()) {
            parts.addFirst(part.subList(ended, part.size()));
          }
          // Send the next part before completing the replies.
          sendNext(parts);
          some.ifPresentOrElse(
              results -> reply(part.subList(0, ended), results, done),
              () -> settle(part, done, failure));
        });
  }

  /**
   * If the last commands found their entry's budget used up and are to be sent again, the results
   * of those before them. An atomic bundle is sent again only as a whole.
   */
  private Optional<List<Bytes>> beforeCrowded(List<Asked<Command>> part, Replicated<Bytes> done) {
    if (keys.isPresent()) {
      return Optional.empty();
    }
    List<Bytes> results;
    try {
      results = isBare(part) ? List.of(done.value()) : BundleCodec.parts(done.value(), part.size());
    } catch (MalformedBytesException | OutOfMemoryError e) {
      return Optional.empty(); // settle reports it
    }
    int ran = results.size();
    while (ran > 0 && router.rules().resends(part.get(ran - 1).what(), results.get(ran - 1))) {
      ran--;
    }
    return ran == results.size() || (atomic && ran > 0)
        ? Optional.empty()
        : Optional.of(results.subList(0, ran));
  }

  /** One retry key stands for the whole part, unless each of its commands has its own. */
  private CompletableFuture<Replicated<Bytes>> write(List<Asked<Command>> part) {
    Asked<Command> first = part.get(0);
    Command command = together(part, atomic ? BundleCodec::atomic : BundleCodec::ofCommands);
    RequestOptions options = first.options().plannedAt(slotEpoch);
    if (keys.isEmpty() || part.stream().allMatch(one -> one.what().idempotencyKey().isPresent())) {
      return router.write(first.owner(), command, options);
    }
    return keys.get()
        .lend(key -> {
          options.origins().accept(RetryKey.origin(key));
          return router.write(first.owner(), command.withKey(key), options);
        });
  }

  private void ask(List<Asked<Query>> part) {
    Asked<Query> first = part.get(0);
    router
        .read(
            first.owner(),
            together(part, BundleCodec::ofQueries),
            first.options().plannedAt(slotEpoch))
        .whenComplete((done, failure) -> {
          if (hasMoved(failure)) {
            resend(List.of(), part);
          } else {
            settle(part, done, failure);
          }
        });
  }

  /** Whether it is sent without a bundle around it. Only a bundle's result tells of a rollback. */
  private boolean isBare(List<?> part) {
    return part.size() == 1 && !atomic;
  }

  private <T> T together(List<Asked<T>> part, Function<List<T>, T> bundle) {
    return isBare(part)
        ? part.get(0).what()
        : bundle.apply(part.stream().map(Asked::what).toList());
  }

  private <T> void settle(List<Asked<T>> part, Replicated<Bytes> done, Throwable failure) {
    if (failure != null) {
      fail(part, ForwardService.known(failure));
    } else if (isBare(part)) {
      part.get(0).reply().complete(done);
    } else {
      try {
        reply(part, BundleCodec.parts(done.value(), part.size()), done);
      } catch (MalformedBytesException | OutOfMemoryError e) {
        // A future would swallow either, and these requests would never complete.
        fail(part, new OutcomeUnknownException("bundle: " + e.getMessage()));
      }
    }
  }

  private static <T> void reply(List<Asked<T>> part, List<Bytes> results, Replicated<Bytes> done) {
    for (int i = 0; i < results.size(); i++) {
      Attempts.complete(
          part.get(i).reply(), new Replicated<>(results.get(i), done.appliedIndex(), done.stale()));
    }
    fail(
        part.subList(results.size(), part.size()),
        new OverloadedException("the requests before it have used up a budget"));
  }

  private static <T> void fail(List<Asked<T>> part, ReplicationException failure) {
    part.forEach(asked -> asked.reply().completeExceptionally(failure));
  }
}
