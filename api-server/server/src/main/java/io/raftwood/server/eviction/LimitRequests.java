package io.raftwood.server.eviction;

import io.raftwood.admin.LimitAdmin;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.growth.Census;
import io.raftwood.cluster.growth.DatabaseUsage;
import io.raftwood.cluster.machine.LimitMachine;
import io.raftwood.cluster.placement.PlanRefusedException;
import io.raftwood.kv.machine.KeyLimitMachine;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.kv.size.ClusterHoldings;
import io.raftwood.kv.size.SizeListing;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.FlushCommand;
import io.raftwood.redis.eviction.EvictionHost;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.config.Units;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Checks an operator's limits, and stores them. Queries run on {@code executor}. */
public record LimitRequests(
    NodeEviction node,
    Supplier<CompletableFuture<Census>> census,
    ClusterHoldings tables,
    RequestRouter router,
    Executor executor)
    implements LimitAdmin {
  /** A census sees all objects of a smaller part, and is more recent. */
  private static final long REFINED_KEYS_MIN = 10_000;

  private static final Duration COPY_TIMEOUT = Duration.ofSeconds(2);

  @Override
  public CompletableFuture<List<DatabaseLimit>> all() {
    return node.limits(ReadConsistency.LINEARIZABLE)
        .exceptionallyCompose(failure -> node.limits(ReadConsistency.LOCAL));
  }

  @Override
  public Census refine(Census taken) {
    return new Census(
        taken.map(), taken.usages().stream().map(this::refine).toList(), taken.unavailable());
  }

  private DatabaseUsage refine(DatabaseUsage part) {
    return node.evictor()
        .board()
        .bytes(part.database(), part.group())
        .filter(bytes -> part.keys() >= REFINED_KEYS_MIN)
        .map(bytes -> new DatabaseUsage(part.database(), part.group(), part.keys(), bytes))
        .orElse(part);
  }

  @Override
  public CompletableFuture<Optional<ClusterHoldings.Totals>> holdings() {
    return tables.totals();
  }

  @Override
  public CompletableFuture<Optional<SizeListing.Page>> sizes(
      SizeListing listing, RequestOptions options) {
    return tables.page(listing, options);
  }

  @Override
  public CompletableFuture<Void> set(
      int database, DatabaseLimit limit, boolean force, Deadline deadline) {
    RequestOptions options = RequestOptions.linearizable(deadline, executor);
    CompletableFuture<Void> passed = CompletableFuture.completedFuture(null);
    return (database == 0 && limit.evicts() ? requireFlushable(options) : passed)
        .thenCompose(done -> force || !limit.isSet() ? passed : requireRoom(database, limit))
        .thenCompose(
            done -> router.write(ClusterMap.META_GROUP, LimitMachine.set(database, limit), options))
        .thenCompose(done -> CompletableFuture.allOf(node.catchUp(), copyToGroups()));
  }

  /** So that the next write meets the new limit. Leaders catch up on what fails here. */
  private CompletableFuture<Void> copyToGroups() {
    RequestOptions options = RequestOptions.linearizable(Deadline.after(COPY_TIMEOUT), executor);
    return node.limits(ReadConsistency.LINEARIZABLE)
        .thenApply(KeyLimitMachine::command)
        .thenCompose(command ->
            CompletableFuture.allOf(
                node.groups().stream()
                    .map(group -> router.write(group.name(), command, options))
                    .toArray(CompletableFuture<?>[]::new)))
        .exceptionally(failure -> null);
  }

  private CompletableFuture<Void> requireFlushable(RequestOptions options) {
    return node.allowsFlush()
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> isRedisAlone(options))
        .thenAccept(flushable -> {
          if (!flushable) {
            throw new PlanRefusedException(
                "database 0 evicts only where it may be flushed: use one of 1 to 15, or set"
                    + " redis.allow-flush to true, which lets keys of the hustdb API go too");
          }
        });
  }

  private CompletableFuture<Boolean> isRedisAlone(RequestOptions options) {
    Query flush =
        new Query(
            Family.FLUSH.id(),
            FlushCommand.LAYOUT.encode(new FlushCommand(DatabaseSet.of(0), true)));
    CompletableFuture<Boolean> alone = CompletableFuture.completedFuture(true);
    for (EvictionHost.Group group : node.groups()) {
      alone =
          alone.thenCompose(before ->
              router
                  .read(group.slots().from(), flush, options)
                  .thenApply(reply -> FlushCommand.Result.LAYOUT.decode(reply.value()))
                  .thenApply(result -> before && result.status() == FlushCommand.Status.DONE));
    }
    return alone;
  }

  /** A full cache is always slightly above its limit, which must not refuse a repeated request. */
  private CompletableFuture<Void> requireRoom(int database, DatabaseLimit limit) {
    return all()
        .thenCompose(limits ->
            limits.get(database).equals(limit)
                ? CompletableFuture.completedFuture(null)
                : census
                    .get()
                    .thenAcceptBoth(
                        keptBytes(database),
                        (taken, kept) -> requireRoom(refine(taken), kept, database, limit)));
  }

  private CompletableFuture<Long> keptBytes(int database) {
    return database == 0
        ? CompletableFuture.completedFuture(0L)
        : holdings()
            .thenApply(all ->
                all.map(totals -> totals.databases().get(database))
                    .map(held -> held.tables().bytes() + held.trees().bytes())
                    .orElse(0L));
  }

  private static void requireRoom(Census census, long kept, int database, DatabaseLimit limit) {
    if (!census.unavailable().isEmpty()) {
      throw new PlanRefusedException(
          "the size of database %d is unknown, since %s is unavailable; --force sets the limit anyway"
              .formatted(database, census.unavailable().get(0)));
    }
    if (limit.evicts() && kept > limit.bytes()) {
      throw new PlanRefusedException(
          ("database %d has %s in tables and trees, which are never evicted, so writes would be"
                  + " refused; --force sets the limit anyway")
              .formatted(database, Units.roundBytes(kept)));
    }
    long size = census.of(database).stream().mapToLong(DatabaseUsage::bytes).sum();
    if (size > limit.bytes()) {
      String excess = Units.roundBytes(size - limit.bytes());
      String effect =
          switch (limit.policy()) {
            case NOEVICTION -> "writes would be refused until " + excess + " are removed";
            case ALLKEYS_LRU -> excess + " would be evicted";
            case VOLATILE_LRU -> "up to " + excess + " of keys with an expiry would be evicted";
          };
      throw new PlanRefusedException(
          "database %d has about %s, so %s; --force sets the limit anyway"
              .formatted(database, Units.roundBytes(size), effect));
    }
  }
}
