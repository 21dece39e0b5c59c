package io.raftwood.server.http;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.InMemoryTablets;
import io.raftwood.kv.DatabaseGroupClient;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.ReplicatedKvStore;
import io.raftwood.kv.machine.DatabaseMachine;
import io.raftwood.kv.machine.KeyLimitMachine;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.kv.redis.EvictionPolicy;
import io.raftwood.level.Feature;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.apply.BarrierHashes;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.raft.transaction.Transactions;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.machine.FlushMachine;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRule;
import io.raftwood.tree.ReplicatedTreeStore;
import io.raftwood.tree.TreeMachine;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** What all groups would do, done by the applied state of one, without Raft. Thread-safe. */
final class OneReplica implements GroupClient, Transactions {
  private final ReplicaState state =
      new ReplicaState(
          "data-0",
          new InMemoryTablets(),
          List.of(
              new KvMachine(),
              new DatabaseMachine(new KvMachine()),
              new TreeMachine(),
              new DatabaseMachine(new TreeMachine()),
              new RedisMachine(),
              new FlushMachine(),
              new KeyLimitMachine()),
          new BarrierHashes(Runnable::run));
  private long index;
  private long clock = 1_700_000_000_000L;

  /** Slots from this one on are said to be in another group. */
  volatile int secondGroupFrom = Integer.MAX_VALUE;

  /** At the first level that has transactions. */
  OneReplica() {
    apply(new KernelCommand.RaiseLevel(Feature.RECORDS_BY_NAME.level()).toCommand());
  }

  /** Goes on to a higher feature level. */
  void raise(int level) {
    apply(new KernelCommand.RaiseLevel(level).toCommand());
  }

  /** Makes the entries from now on so much later. */
  synchronized void passTime(long millis) {
    clock += millis;
  }

  /** Gives every database a limit. */
  void limit(long bytes) {
    DatabaseLimit limit = new DatabaseLimit(bytes, EvictionPolicy.NOEVICTION);
    apply(KeyLimitMachine.command(Collections.nCopies(KvLimits.DATABASES, limit)));
  }

  /** Carries out a command of Redis. */
  void redis(RedisWrite write) {
    apply(Command.of(Family.REDIS.id(), RedisWriteCodec.encode(write)));
  }

  /** {@code stores} with records, trees and transactions here. */
  Stores in(Stores stores) {
    return new Stores(
        database ->
            new DatabaseStores(
                new ReplicatedKvStore(DatabaseGroupClient.of(database, this)),
                stores.databases().apply(database).compare(),
                stores.groups(),
                new ReplicatedTreeStore(database, this)),
        stores.cache(),
        stores.backups(),
        stores.bundles(),
        this,
        stores.changes(),
        stores.events(),
        new InMemoryRedis());
  }

  private Supplier<Optional<String>> owner(RoutingKey key) {
    int slot = key.placement(SlotRule.WHOLE_NAME);
    return () -> Optional.of(slot < secondGroupFrom ? "data-0" : "data-1");
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes payload, RequestOptions options) {
    Command command = new Command(family, options.idempotencyKey(), payload);
    return options.bundle().isPresent()
        ? options.bundle().get().add(owner(key), command, options)
        : apply(command);
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      RoutingKey key, Query query, RequestOptions options) {
    if (options.bundle().isPresent()) {
      return options.bundle().get().add(owner(key), query, options);
    }
    QueryResult response = state.query(query, ReadConsistency.LOCAL);
    return CompletableFuture.completedFuture(
        new Replicated<>(response.result(), response.appliedIndex(), false));
  }

  @Override
  public CompletableFuture<Replicated<TransactionResult>> execute(
      Supplier<Optional<String>> owner, Transaction transaction, RequestOptions options) {
    Bytes payload = TransactionCodec.encode(transaction);
    return apply(new Command(Family.TRANSACTION.id(), options.idempotencyKey(), payload))
        .thenApply(done ->
            new Replicated<>(TransactionCodec.result(done.value()), done.appliedIndex(), false));
  }

  private synchronized CompletableFuture<Replicated<Bytes>> apply(Command command) {
    index++;
    ReplicaState.Round round = state.beginRound();
    List<Bytes> results =
        round.apply(index, 1, EntryCodec.encode(clock, List.of(command))).results();
    round.commit();
    return CompletableFuture.completedFuture(new Replicated<>(results.get(0), index, false));
  }
}
