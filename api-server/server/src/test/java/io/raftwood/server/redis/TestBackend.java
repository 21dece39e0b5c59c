package io.raftwood.server.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryBlocking;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.blocking.Blocking;
import io.raftwood.redis.eviction.LimitGate;
import io.raftwood.redis.store.CrossingCounter;
import io.raftwood.redis.store.GroupStore;
import io.raftwood.redis.store.LeaseReads;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.store.StorePolicy;
import io.raftwood.server.redis.cluster.Voters;
import io.raftwood.server.redis.store.RedisBackend;
import io.raftwood.slot.Crossings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Builds the backend of an endpoint. By default the node holds no lease, and no call waits. */
public final class TestBackend {
  private final GroupStore groups;
  private final InMemoryRedis data;
  private LeaseReads leases = new Leases(keys -> List.of(), read -> Optional.empty());
  private Optional<Blocking> blocking = Optional.empty();
  private final Crossings crossings;

  /** A store that has only {@code execute} gets the listings there, and no runs. */
  public TestBackend(RedisStore store) {
    groups = store instanceof GroupStore whole ? whole : new OneByOne(store);
    data = store instanceof InMemoryRedis real ? real : new InMemoryRedis();
    crossings = new Crossings(data::rule);
  }

  /** That of a node whose blocking calls wait. */
  static TestBackend of(InMemoryBlocking cluster, String node) {
    TestBackend backend = new TestBackend(cluster.store(node));
    backend.blocking = Optional.of(cluster.blocking(node));
    return backend;
  }

  /** Sets the two methods of {@link LeaseReads}. */
  public TestBackend leading(
      Function<List<Bytes>, List<RedisReply>> gets,
      Function<RedisCommand, Optional<RedisReply>> reads) {
    leases = new Leases(gets, reads);
    return this;
  }

  Crossings crossings() {
    return crossings;
  }

  /** Three voters that have every write. */
  Voters voters() {
    return new Voters(data, group -> List.of("n1", "n2", "n3"), (node, group) -> Long.MAX_VALUE);
  }

  RedisEndpoint.Pushes pushes() {
    return new RedisEndpoint.Pushes(data.newPubSub("n1"), data.newInvalidator());
  }

  public RedisBackend build(Supplier<Bundle> bundles) {
    return new RedisBackend(
        groups,
        leases,
        bundles,
        blocking,
        new CrossingCounter(data, StorePolicy.flushing(any -> false), crossings),
        data.newMissingKeys(),
        new LimitGate(),
        () -> true);
  }

  private record Leases(
      Function<List<Bytes>, List<RedisReply>> gets,
      Function<RedisCommand, Optional<RedisReply>> reads)
      implements LeaseReads {
    @Override
    public List<RedisReply> get(List<Bytes> keys) {
      return gets.apply(keys);
    }

    @Override
    public Optional<RedisReply> read(RedisCommand command) {
      return reads.apply(command);
    }
  }

  private record OneByOne(RedisStore store) implements GroupStore {
    @Override
    public CompletableFuture<Replicated<RedisReply>> execute(
        RedisCommand command, RequestOptions options) {
      return store.execute(command, options);
    }

    @Override
    public CompletableFuture<Replicated<RedisReply>> list(
        RedisListing listing, RequestOptions options, LongConsumer memory) {
      return store.execute(listing, options);
    }

    @Override
    public CompletableFuture<Optional<List<RedisReply>>> executeRun(
        List<RedisCommand> run, RequestOptions options) {
      return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public CompletableFuture<Replicated<RedisReply>> flushWhole(
        int database, RequestOptions options) {
      throw new AssertionError("no Redis client asks for it");
    }
  }
}
