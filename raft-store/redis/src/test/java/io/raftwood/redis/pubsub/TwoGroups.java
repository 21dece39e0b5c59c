package io.raftwood.redis.pubsub;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryEvents;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.IntPredicate;

/** Two data groups in memory with one feed, for nodes whose updates can be lost and repeated. */
final class TwoGroups implements GroupClient, KvGroups, AutoCloseable {
  private static final int HALF = 512;

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  final InMemoryEvents feed = new InMemoryEvents(thread);
  final List<InMemoryRedis> groups = List.of(new InMemoryRedis(), new InMemoryRedis());

  /** Each applies an update that a node has sent, again or for the first time. */
  final List<Runnable> sent = new CopyOnWriteArrayList<>();

  /** Whether an update to the group of that number is lost. */
  volatile IntPredicate loses = group -> false;

  TwoGroups() {
    groups.get(0).onEvents(events -> feed.add("data-0", events));
    groups.get(1).onEvents(events -> feed.add("data-1", events));
  }

  PubSub node(String name, long life) {
    return new PubSub(new PubSub.Node(name, () -> life, this, this, feed, thread));
  }

  /** Returns when the nodes have been given all that is committed. */
  void settle() {
    CompletableFuture.runAsync(() -> {}, thread).join();
  }

  void apply(int group, SubscriptionCommand command) {
    Bytes payload = SubscriptionCommand.LAYOUT.encode(command);
    groups.get(group).write(0, Family.SUBSCRIPTION.id(), payload, TestOptions.INLINE).join();
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes command, RequestOptions options) {
    int slot = key.placement(SlotRule.WHOLE_NAME);
    InMemoryRedis group = groups.get(slot / HALF);
    sent.add(() -> group.write(key, family, command, options).join());
    return loses.test(slot / HALF)
        ? CompletableFuture.failedFuture(new GroupUnavailableException("lost"))
        : group.write(key, family, command, options);
  }

  @Override
  public List<Group> groups() {
    return List.of(
        new Group("data-0", new SlotRange(0, HALF), List.of()),
        new Group("data-1", new SlotRange(HALF, 2 * HALF), List.of()));
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      RoutingKey key, Query query, RequestOptions options) {
    throw new AssertionError("not used here");
  }

  @Override
  public List<String> nodes() {
    throw new AssertionError("not used here");
  }

  @Override
  public CompletableFuture<Replicated<KvResult>> query(
      String group, KvQuery query, RequestOptions options) {
    throw new AssertionError("not used here");
  }

  @Override
  public CompletableFuture<Replicated<KvResult>> queryReplica(
      String node, String group, KvQuery query, RequestOptions options) {
    throw new AssertionError("not used here");
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
