package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.redis.FollowCheckpoints;
import io.raftwood.kv.scan.StepLoop;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.redis.FlushCommand;
import io.raftwood.redis.FlushCommand.Result;
import io.raftwood.redis.FlushCommand.Status;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.SlotRange;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;

/** Sends one client's flush to all groups of its databases at once, and flushes no slot twice. */
final class ClusterFlush {
  private static final RedisReply.Error TOO_MANY_SPARED =
      RedisReply.Error.of(
          "too many keys begin with %s, which FLUSHDB spares: delete them, or set redis.allow-flush"
              .formatted(FollowCheckpoints.PREFIX.toUtf8()));

  private final GroupClient client;
  private final KvGroups groups;
  private final FlushCommand command;

  private final Map<String, Long> indexes = new ConcurrentHashMap<>();
  private final Queue<SlotRange> flushed = new ConcurrentLinkedQueue<>();

  /** The number of keys by each group's first slot; empty if they were not asked. */
  private final NavigableMap<Integer, Long> sizes = new ConcurrentSkipListMap<>();

  /** All but those of a split, after which the flush goes on. */
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

  private volatile Optional<RedisReply.Error> refusal = Optional.empty();

  /**
   * How a flush has ended.
   *
   * @param indexes by group, its first {@link Result#index}: the state before that index has all
   *     keys. Lacks the groups that have not confirmed a removal
   */
  record Outcome(RedisReply reply, Map<String, Long> indexes) {}

  ClusterFlush(GroupClient client, KvGroups all, FlushCommand command) {
    this.client = client;
    this.command = command;
    List<Integer> databases = command.databases().numbers();
    groups = databases.size() == 1 ? new DatabaseClient(databases.get(0), client, all) : all;
  }

  /** Fails as {@link GroupClient#write} if no key is known to be gone. */
  CompletableFuture<Outcome> run(RequestOptions options) {
    // A replica that lags could miss the mark, and let the other groups flush. Asking also reveals
    // a
    // split that this node has missed, which the stored result of a client's retry would hide.
    RequestOptions current = RequestOptions.linearizable(options.deadline(), options.executor());
    CompletableFuture<Void> asked =
        command.ifRedisAlone() || command.whole() || groups.groups().size() > 1
            ? inAllGroups(current, this::ask)
            : CompletableFuture.completedFuture(null);
    return asked
        .thenCompose(done -> inAllGroups(options, this::flush))
        .exceptionally(this::fail)
        .thenCompose(done -> reply())
        .thenApply(reply -> new Outcome(reply, new TreeMap<>(indexes)));
  }

  /** Does nothing once a group has refused or failed: its flush may have been applied. */
  private CompletableFuture<Void> inAllGroups(
      RequestOptions options,
      BiFunction<KvGroups.Group, RequestOptions, CompletableFuture<Void>> request) {
    return groups.replanning(
        options,
        planned ->
            CompletableFuture.allOf(
                pending().stream()
                    .map(
                        group -> request.apply(group, planned).exceptionally(this::failUnlessMoved))
                    .toArray(CompletableFuture[]::new)));
  }

  private List<KvGroups.Group> pending() {
    return refusal.isPresent() || !failures.isEmpty()
        ? List.of()
        : groups.groups().stream()
            .filter(
                group -> flushed.stream().noneMatch(slots -> slots.contains(group.slots().from())))
            .toList();
  }

  private Void failUnlessMoved(Throwable thrown) {
    if (SlotsMovedException.isCauseOf(thrown)) {
      throw new CompletionException(Futures.cause(thrown));
    }
    return fail(thrown);
  }

  private Void fail(Throwable thrown) {
    failures.add(Futures.cause(thrown));
    return null;
  }

  private CompletableFuture<Void> ask(KvGroups.Group group, RequestOptions options) {
    return client
        .read(
            group.slots().from(),
            new Query(Family.FLUSH.id(), FlushCommand.LAYOUT.encode(command)),
            options)
        .thenAccept(done -> {
          Result result = Result.LAYOUT.decode(done.value());
          noteRefusal(result.status());
          sizes.put(group.slots().from(), result.keys());
        });
  }

  /** A group that was split off meanwhile gets as much as its parent. */
  private FlushCommand shareOf(KvGroups.Group group) {
    Map.Entry<Integer, Long> own = sizes.floorEntry(group.slots().from());
    long all = sizes.values().stream().mapToLong(Long::longValue).sum();
    return own == null ? command : command.shared(own.getValue(), all, sizes.size());
  }

  private CompletableFuture<Void> flush(KvGroups.Group group, RequestOptions options) {
    Bytes payload = FlushCommand.LAYOUT.encode(shareOf(group));
    return StepLoop.run(() ->
        client
            .write(group.slots().from(), Family.FLUSH.id(), payload, options)
            .thenApply(done -> goesOn(group, Result.LAYOUT.decode(done.value()))));
  }

  private boolean goesOn(KvGroups.Group group, Result result) {
    noteRefusal(result.status());
    if (result.index() > 0) {
      indexes.putIfAbsent(group.name(), result.index());
    }
    if (result.status() == Status.DONE) {
      flushed.add(group.slots());
    }
    return result.status() == Status.UNFINISHED || result.status() == Status.CROWDED;
  }

  private void noteRefusal(Status status) {
    if (status == Status.SHARED) {
      refusal = Optional.of(RedisErrors.flushRefusal(0));
    } else if (status == Status.TOO_MANY_SPARED) {
      refusal = Optional.of(TOO_MANY_SPARED);
    }
  }

  private CompletableFuture<RedisReply> reply() {
    Optional<Throwable> failure =
        failures.stream().min(Comparator.comparing(ClusterFlush::didNothing));
    if (indexes.isEmpty() && failure.isPresent()) {
      return CompletableFuture.failedFuture(failure.get());
    }
    Optional<RedisReply> error =
        indexes.isEmpty()
            ? refusal.map(RedisReply.class::cast)
            : failure
                .map(why -> String.valueOf(why.getMessage()))
                .or(() -> refusal.map(RedisReply.Error::message))
                .map(RedisErrors::partialFlush);
    return CompletableFuture.completedFuture(error.orElse(RedisReply.OK));
  }

  private static boolean didNothing(Throwable failure) {
    return failure instanceof ReplicationException known && known.certainlyNotApplied();
  }
}
