package io.raftwood.redis.blocking;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.routing.GroupLocator;
import io.raftwood.routing.LocalReplicas;
import io.raftwood.slot.DatabaseKey;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The node's services that blocking calls use. Nothing here blocks.
 *
 * @param silence for how long a node has not reported
 */
public record BlockingHost(
    GroupLocator locator,
    LocalReplicas replicas,
    GroupClient client,
    KvGroups groups,
    PeerTransport transport,
    Function<String, Duration> silence) {
  /** A node that takes longer to reply counts as gone. */
  static final Duration MESSAGE_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(3);

  /** The group that has all of {@code keys}, if one does. */
  Optional<String> groupOf(List<DatabaseKey> keys) {
    List<KvGroups.Group> all = groups.groups();
    if (all.size() == 1) {
      return Optional.of(all.get(0).name());
    }
    return groups
        .groupOf(keys.get(0))
        .filter(group -> keys.stream().allMatch(ownedBy(group)))
        .map(KvGroups.Group::name);
  }

  /** Tests whether a key lies in {@code group}. */
  Predicate<DatabaseKey> ownedBy(KvGroups.Group group) {
    SlotRule rule = groups.rule();
    return key ->
        group.slots().equals(SlotRange.ALL) || group.slots().contains(key.placement(rule));
  }

  /** The leader of {@code group}, as far as this node knows. */
  Optional<String> leaderOf(String group) {
    return replicas.leaderOf(group, locator::leaderOf);
  }

  /** This node's replica of {@code group}, if it leads. */
  Optional<RaftGroup> led(String group) {
    return replicas.find(group).filter(RaftGroup::leads);
  }

  CompletableFuture<Bytes> send(String node, WaitMessage message) {
    return locator
        .raftAddressOf(node)
        .map(address ->
            transport.call(
                address,
                PeerMessageKind.WAITS,
                WaitMessage.LAYOUT.encode(message),
                MESSAGE_TIMEOUT))
        .orElseGet(
            () -> CompletableFuture.failedFuture(new IllegalStateException(node + " is unknown")));
  }

  /**
   * Writes {@code command} to the group of {@code slot}, unless it has split since {@code
   * slotEpoch}. The result says whether the command has finished.
   */
  CompletableFuture<Boolean> write(int slot, int slotEpoch, Invocation command, Executor executor) {
    RequestOptions options =
        new RequestOptions(
            ReadConsistency.LEASE,
            false,
            Deadline.after(WRITE_TIMEOUT),
            Optional.empty(),
            executor);
    return client
        .write(
            slot, Family.REDIS.id(), InvocationCodec.encode(command), options.plannedAt(slotEpoch))
        .thenApply(done -> RedisReplyCodec.decode(done.value()).equals(new RedisReply.Number(1)));
  }

  /**
   * Queries the local {@code replica}; empty if it is stopping. A query that has to wait completes
   * on {@code executor}.
   */
  static CompletableFuture<Optional<RedisReply>> read(
      RaftGroup replica, Invocation query, Executor executor) {
    // A brief query needs no snapshot, for which the tablet would flush its buffered rows.
    return readBriefly(replica, query, executor)
        .thenCompose(reply ->
            reply.isPresent()
                ? CompletableFuture.completedFuture(reply)
                : ask(replica, query, executor));
  }

  /** Like {@link #read}, but also empty if the query is too long for an I/O thread. */
  static CompletableFuture<Optional<RedisReply>> readBriefly(
      RaftGroup replica, Invocation query, Executor executor) {
    return ask(replica, query.inMode(Invocation.Mode.BRIEF), executor)
        .thenApply(found -> found.filter(reply -> !reply.equals(RedisErrors.LONG)));
  }

  private static CompletableFuture<Optional<RedisReply>> ask(
      RaftGroup replica, Invocation query, Executor executor) {
    return replica
        .query(
            new Query(Family.REDIS.id(), InvocationCodec.encode(query))
                .routedBy(replica.ownership().epoch()),
            ReadConsistency.LOCAL,
            Deadline.after(MESSAGE_TIMEOUT),
            executor)
        .thenApply(done -> Optional.of(RedisReplyCodec.decode(done.result())))
        .exceptionally(failure -> Optional.empty());
  }
}
