package io.raftwood.kv.scan;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.SlotsMovedException;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The replicas on one node, one after another in slot order. Which groups these are is decided by
 * the cluster map at the beginning of a walk ({@link KvGroups.Group#hosts}). Confined to one walk.
 */
final class NodeReplicas {
  private static final long PAUSE_MILLIS = 50;

  /** A node may apply a split, and start the new replica, this many pauses after the leader. */
  private static final int RETRIES = 40;

  private final KvGroups groups;
  private final String node;
  private final RequestOptions options;
  private final Freshness replies = new Freshness();
  private final Iterator<Shard> hosted;
  private final boolean mapKnown;

  private NodeReplicas(KvGroups groups, String node, Bytes table, RequestOptions options) {
    this.groups = groups;
    this.node = node;
    this.options = options;
    List<Shard> all = Shard.of(groups, table);
    this.mapKnown = !all.isEmpty();
    this.hosted = all.stream().filter(shard -> shard.group().hosts().contains(node)).iterator();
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
    return hosted.hasNext();
  }

  Shard next() {
    return hosted.next();
  }

  /** Asks the node's replica of {@code shard}. */
  CompletableFuture<KvResult> ask(Shard shard, KvQuery query) {
    return ask(shard.name(), query, RETRIES);
  }

  private CompletableFuture<KvResult> ask(String group, KvQuery query, int retries) {
    return replies
        .of(group, options, () -> groups.queryReplica(node, group, query, options))
        .exceptionallyCompose(
            failure -> {
              if (retries == 0
                  || options.deadline().remainingMillis() <= PAUSE_MILLIS
                  || !mayLagBehindSplit(failure)) {
                return CompletableFuture.failedFuture(failure);
              }
              Executor later =
                  CompletableFuture.delayedExecutor(
                      PAUSE_MILLIS, TimeUnit.MILLISECONDS, options.executor());
              return CompletableFuture.supplyAsync(() -> ask(group, query, retries - 1), later)
                  .thenCompose(asked -> asked);
            });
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
