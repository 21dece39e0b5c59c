package io.raftwood.kv.scan;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.NotLeaderException;
import io.raftwood.raft.failure.SlotsMovedException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The replicas on one node, one after another in slot order. Which groups these are is decided by
 * the cluster map at the beginning of a walk ({@link KvGroups.Group#hosts}). Unless the options ask
 * for a local read, a replica is read once it has every acknowledged write. Confined to one walk.
 */
final class NodeReplicas {
  private static final long PAUSE_MILLIS = 50;

  /** A node may apply a split, and start the new replica, this many pauses after the leader. */
  private static final int RETRIES = 40;

  private static final KvQuery PROBE = new KvQuery.Observe(RecordId.key(Bytes.of(0)));

  private final KvGroups groups;
  private final String node;
  private final RequestOptions options;
  private final Freshness replies = new Freshness();
  private final Map<String, CompletableFuture<Boolean>> leaderless = new HashMap<>();
  private final List<Shard> hosted;
  private final Iterator<Shard> ahead;
  private final boolean mapKnown;

  private NodeReplicas(KvGroups groups, String node, Bytes table, RequestOptions options) {
    this.groups = groups;
    this.node = node;
    this.options = options;
    List<Shard> all = Shard.of(groups, table);
    this.mapKnown = !all.isEmpty();
    this.hosted = all.stream().filter(shard -> shard.group().hosts().contains(node)).toList();
    this.ahead = hosted.iterator();
  }

  /**
   * Runs {@code walk} over the replicas on {@code node}, and anew if one of them splits meanwhile.
   *
   * @param table whose replicas are wanted; empty = all
   */
  static <T> CompletableFuture<T> walk(
      KvGroups groups,
      String node,
      Bytes table,
      RequestOptions options,
      Function<NodeReplicas, CompletableFuture<T>> walk) {
    return groups.replanning(
        options, planned -> walk.apply(new NodeReplicas(groups, node, table, planned)));
  }

  /**
   * Whether there is another replica.
   *
   * @throws GroupUnavailableException when the cluster map is not known
   */
  boolean hasNext() {
    if (!mapKnown) {
      throw new GroupUnavailableException("this node does not know the cluster map yet");
    }
    return ahead.hasNext();
  }

  Shard next() {
    return ahead.next();
  }

  /** Asks the node's replica of {@code shard}. */
  CompletableFuture<KvResult> ask(Shard shard, KvQuery query) {
    return ask(shard.name(), query, RETRIES);
  }

  private CompletableFuture<KvResult> ask(String group, KvQuery query, int retries) {
    return replies
        .of(group, options, () -> consistencyIn(group).thenCompose(as -> read(group, query, as)))
        .exceptionallyCompose(failure -> {
          if (options.deadline().remainingMillis() <= PAUSE_MILLIS) {
            return CompletableFuture.failedFuture(failure);
          }
          return mayCatchUp(group, failure)
              .thenCompose(runs -> {
                leaderless.remove(group);
                if (runs) {
                  return askLater(group, query, retries);
                }
                return retries > 0 && mayLagBehindSplit(failure)
                    ? askLater(group, query, retries - 1)
                    : CompletableFuture.failedFuture(failure);
              });
        });
  }

  private CompletableFuture<KvResult> askLater(String group, KvQuery query, int retries) {
    Executor later =
        CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, options.executor());
    return CompletableFuture.supplyAsync(() -> ask(group, query, retries), later)
        .thenCompose(asked -> asked);
  }

  private CompletableFuture<ReadConsistency> consistencyIn(String group) {
    if (options.consistency() == ReadConsistency.LOCAL || !options.staleFallback()) {
      return CompletableFuture.completedFuture(options.consistency());
    }
    return lacksLeader(group)
        .thenApply(lacks -> {
          if (!lacks) {
            return options.consistency();
          }
          // Groups lose their leaders together, and waiting for each in turn takes too long.
          hosted.forEach(shard -> lacksLeader(shard.name()));
          return ReadConsistency.LOCAL;
        });
  }

  /** Whether a read of the group falls back. A replica that merely lags is no reason to. */
  private CompletableFuture<Boolean> lacksLeader(String group) {
    return leaderless.computeIfAbsent(
        group, name -> groups.query(name, PROBE, options).thenApply(Replicated::stale));
  }

  private CompletableFuture<Replicated<KvResult>> read(
      String group, KvQuery query, ReadConsistency level) {
    boolean stale = level == ReadConsistency.LOCAL && options.consistency() != level;
    ReadConsistency used = TestFault.STALE_LISTINGS.active() ? ReadConsistency.LOCAL : level;
    return groups
        .queryReplica(node, group, query, options.reading(used))
        .thenApply(reply -> new Replicated<>(reply.value(), reply.appliedIndex(), stale));
  }

  /** Whether the replica serves, so that it only lacked a read index, as during an election. */
  private CompletableFuture<Boolean> mayCatchUp(String group, Throwable failure) {
    if (options.consistency() == ReadConsistency.LOCAL
        || !(Futures.cause(failure) instanceof GroupUnavailableException
            || Futures.cause(failure) instanceof NotLeaderException)) {
      return CompletableFuture.completedFuture(false);
    }
    return read(group, PROBE, ReadConsistency.LOCAL).handle((reply, refusal) -> refusal == null);
  }

  /** Whether either this node's map or the replica may not show the latest split yet. */
  private boolean mayLagBehindSplit(Throwable failure) {
    if (SlotsMovedException.isCauseOf(failure)) {
      return groups.slotEpoch() == options.plannedAt().orElseThrow();
    }
    return failure.getCause() instanceof GroupUnavailableException
        && groups.groups().stream().anyMatch(KvGroups.Group::splitOff);
  }

  /** {@code value} with the combined freshness of the replies. */
  <T> Replicated<T> together(T value) {
    return replies.together(value);
  }
}
