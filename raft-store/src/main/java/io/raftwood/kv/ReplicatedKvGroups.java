package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.SlotRule;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The groups of the record store over the cluster: encodes, sends by name, decodes. */
public final class ReplicatedKvGroups implements KvGroups {
  private final Client client;

  /** Groups that are reached through {@code client}. */
  public ReplicatedKvGroups(Client client) {
    this.client = client;
  }

  /** Knows the cluster map and brings encoded queries to a group (see {@code routing}). */
  public interface Client {
    /** As {@link KvGroups#groups}. */
    List<Group> groups();

    /** As {@link KvGroups#slotEpoch}. */
    default int slotEpoch() {
      return 0;
    }

    /** As {@link KvGroups#rule}. */
    default SlotRule rule() {
      return SlotRule.WHOLE_NAME;
    }

    /** As {@link KvGroups#isRuleChanging}. */
    default boolean isRuleChanging() {
      return false;
    }

    /** As {@link KvGroups#nodes}. */
    List<String> nodes();

    /** Answers a query in {@code group}. */
    CompletableFuture<Replicated<Bytes>> read(String group, Query query, RequestOptions options);

    /** Answers a query from the replica of {@code group} on {@code node}. */
    CompletableFuture<Replicated<Bytes>> readReplica(
        String node, String group, Query query, RequestOptions options);
  }

  @Override
  public List<Group> groups() {
    return client.groups();
  }

  @Override
  public SlotRule rule() {
    return client.rule();
  }

  @Override
  public boolean isRuleChanging() {
    return client.isRuleChanging();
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
  public CompletableFuture<Replicated<KvResult>> queryReplica(
      String node, String group, KvQuery query, RequestOptions options) {
    return client
        .readReplica(node, group, encode(query), options)
        .thenApply(ReplicatedKvStore::decode);
  }

  private static Query encode(KvQuery query) {
    return new Query(KvCommand.FAMILY, KvQueryCodec.encode(query));
  }
}
