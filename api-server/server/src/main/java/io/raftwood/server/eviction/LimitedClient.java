package io.raftwood.server.eviction;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.DatabasePayload;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvStore;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.ReplicatedKvGroups;
import io.raftwood.kv.compare.CompareStore;
import io.raftwood.kv.compare.Comparison;
import io.raftwood.kv.compare.DivergenceListener;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.raft.transaction.Transactions;
import io.raftwood.redis.eviction.LimitGate;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.http.DatabaseStores;
import io.raftwood.slot.RoutingKey;
import io.raftwood.tree.TreeCommandCodec;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The client by which records and trees meet the limits of their databases: a write that adds data
 * to a full one waits for eviction, or is refused. While none is full, a write costs a volatile
 * read more. Thread-safe.
 *
 * @param inner makes the bundles of {@code client}
 */
public record LimitedClient(
    LimitGate gate, GroupClient client, Transactions transactions, Supplier<Bundle> inner)
    implements GroupClient, Transactions {
  public LimitedClient(LimitGate gate, RequestRouter router) {
    this(gate, router, router, router::bundle);
  }

  /** The full database to which a command adds data, if there is one. */
  OptionalInt obstacle(int family, Bytes payload) {
    if (!gate.hasFull()) {
      return OptionalInt.empty();
    }
    if (family == Family.KV.id()) {
      // In database 0 only keys count.
      return gate.isFull(0)
              && KvCommandCodec.written(payload).filter(LimitedClient::isKey).isPresent()
          ? OptionalInt.of(0)
          : OptionalInt.empty();
    }
    boolean records = family == Family.DATABASE_KV.id();
    if (!records && family != Family.DATABASE_TREE.id()) {
      return OptionalInt.empty();
    }
    DatabasePayload call = DatabasePayload.decode(payload);
    boolean grows =
        records ? KvCommandCodec.grows(call.inner()) : !TreeCommandCodec.removes(call.inner());
    return grows && gate.isFull(call.database())
        ? OptionalInt.of(call.database())
        : OptionalInt.empty();
  }

  private static boolean isKey(RecordId id) {
    return id.kind() == RecordKind.KEY;
  }

  /** A write in a bundle meets the limit when that is sent, so that no later one overtakes it. */
  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes command, RequestOptions options) {
    OptionalInt full =
        options.bundle().isPresent() ? OptionalInt.empty() : obstacle(family, command);
    return full.isEmpty()
        ? client.write(key, family, command, options)
        : gate.admit(full.getAsInt(), options)
            .thenCompose(_ -> client.write(key, family, command, options));
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      RoutingKey key, Query query, RequestOptions options) {
    return client.read(key, query, options);
  }

  /** Only apply knows the branch, so a transaction meets the limit if either of them adds data. */
  @Override
  public CompletableFuture<Replicated<TransactionResult>> execute(
      Supplier<Optional<String>> owner, Transaction transaction, RequestOptions options) {
    OptionalInt full =
        gate.hasFull()
            ? transaction
                .commands()
                .flatMapToInt(command -> obstacle(command.family(), command.payload()).stream())
                .findFirst()
            : OptionalInt.empty();
    return full.isEmpty()
        ? transactions.execute(owner, transaction, options)
        : gate.admit(full.getAsInt(), options)
            .thenCompose(_ -> transactions.execute(owner, transaction, options));
  }

  @Override
  public void countTogether(String command, List<Supplier<Optional<String>>> owners) {
    transactions.countTogether(command, owners);
  }

  /** A new bundle, for the requests of one database. */
  public Bundle bundle() {
    return gate.hasFull() ? new LimitedBundle(this, inner.get()) : inner.get();
  }

  /** The stores of {@code database} over this client. Their reads of keys count as uses. */
  public DatabaseStores stores(
      int database, ReplicatedKvGroups groups, DivergenceListener divergences) {
    DatabaseStores plain = DatabaseStores.of(database, this, groups, divergences);
    UsedKeys used = new UsedKeys(gate, database, plain);
    return new DatabaseStores(used, used, plain.groups(), plain.trees());
  }

  /** Tells the gate which keys are read. */
  private record UsedKeys(LimitGate gate, int database, DatabaseStores plain)
      implements KvStore, CompareStore {
    @Override
    public CompletableFuture<Replicated<KvResult>> execute(
        KvCommand command, RequestOptions options) {
      return plain.records().execute(command, options);
    }

    @Override
    public CompletableFuture<Replicated<KvResult>> query(KvQuery query, RequestOptions options) {
      if (query instanceof KvQuery.Get(RecordId id)) {
        touch(id);
      } else if (query instanceof KvQuery.Exist(RecordId id)) {
        touch(id);
      }
      return plain.records().query(query, options);
    }

    @Override
    public CompletableFuture<Comparison> compare(RecordId id, RequestOptions options) {
      touch(id);
      return plain.compare().compare(id, options);
    }

    private void touch(RecordId id) {
      if (isKey(id) && gate.limitOf(database).evicts()) {
        gate.touch(database, List.of(id.name()));
      }
    }
  }
}
