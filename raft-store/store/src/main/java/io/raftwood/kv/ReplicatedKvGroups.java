package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.apply.WatchMark;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The {@link KvGroups} that encodes queries and routes them by group name. */
public final class ReplicatedKvGroups implements KvGroups {
  private final Client client;

  private final int database;

  public ReplicatedKvGroups(Client client) {
    this(client, 0);
  }

  private ReplicatedKvGroups(Client client, int database) {
    this.client = client;
    this.database = database;
  }

  /** The view of one database: the groups that hold it, its rule, and its records. */
  public KvGroups in(int number) {
    return new ReplicatedKvGroups(client, number);
  }

  /** Knows the cluster map and brings encoded queries to a group (see {@code routing}). */
  public interface Client {
    /** Like {@link KvGroups#groups}. */
    List<Group> groups();

    /** Like {@link KvGroups#slotEpoch}. */
    default int slotEpoch() {
      return 0;
    }

    /** Like {@link KvGroups#rule}. */
    default SlotRule rule() {
      return SlotRule.WHOLE_NAME;
    }

    /** Like {@link KvGroups#nextRule}. */
    default SlotRule nextRule() {
      return rule();
    }

    /** Like {@link KvGroups#nodes}. */
    List<String> nodes();

    /** Executes a command in {@code group}. */
    CompletableFuture<Replicated<Bytes>> write(
        String group, Command command, RequestOptions options);

    /** Evaluates a query in {@code group}. */
    CompletableFuture<Replicated<Bytes>> read(String group, Query query, RequestOptions options);

    /** Evaluates a query from the replica of {@code group} on {@code node}. */
    CompletableFuture<Replicated<Bytes>> readReplica(
        String node, String group, Query query, RequestOptions options);
  }

  @Override
  public List<Group> groups() {
    return database == 0
        ? client.groups()
        : KvGroups.holding(database, client.groups(), client.rule(), client.nextRule());
  }

  @Override
  public SlotRule rule() {
    return within(client.rule());
  }

  @Override
  public SlotRule nextRule() {
    return within(client.nextRule());
  }

  /** Database 0 has no pin, so its view is also that of all databases, with their pins. */
  private SlotRule within(SlotRule rule) {
    return database == 0 ? rule : rule.in(database);
  }

  @Override
  public int slotEpoch() {
    return client.slotEpoch();
  }

  @Override
  public List<String> nodes() {
    return client.nodes();
  }

  @Override
  public CompletableFuture<Replicated<KvResult>> query(
      String group, KvQuery query, RequestOptions options) {
    return client.read(group, encode(query), options).thenApply(ReplicatedKvStore::decode);
  }

  @Override
  public CompletableFuture<Replicated<KvResult>> execute(
      String group, KvCommand command, RequestOptions options) {
    Command plain =
        new Command(Family.KV.id(), options.idempotencyKey(), KvCommandCodec.encode(command));
    return client
        .write(group, DatabasePayload.wrap(database, plain), options)
        .thenApply(ReplicatedKvStore::decode);
  }

  @Override
  public CompletableFuture<Replicated<KvResult>> queryReplica(
      String node, String group, KvQuery query, RequestOptions options) {
    return client
        .readReplica(node, group, encode(query), options)
        .thenApply(ReplicatedKvStore::decode);
  }

  @Override
  public CompletableFuture<Void> reportKeys(String group, RequestOptions options) {
    CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
    return database == 0
        ? done
        : client
            .read(group, WatchMark.query(database), options)
            .thenCompose(
                found -> found.value().equals(WatchMark.MARKED) ? done : mark(group, options));
  }

  private CompletableFuture<Void> mark(String group, RequestOptions options) {
    Command mark = WatchMark.command(database).withKey(options.idempotencyKey());
    return client.write(group, mark, options).thenAccept(_ -> {});
  }

  private Query encode(KvQuery query) {
    return DatabasePayload.wrap(database, new Query(Family.KV.id(), KvQueryCodec.encode(query)));
  }
}
