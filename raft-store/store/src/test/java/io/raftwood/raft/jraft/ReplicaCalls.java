package io.raftwood.raft.jraft;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.apply.StateHash;
import io.raftwood.raft.entry.KernelCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Records and state hashes, asked of the replicas of an {@link InProcessCluster}. */
final class ReplicaCalls {
  private ReplicaCalls() {}

  static void putMany(InProcessCluster cluster, int leader, int from, int to) {
    List<CompletableFuture<Committed>> pending = new ArrayList<>();
    for (int i = from; i < to; i++) {
      pending.add(cluster.replica(leader).propose(command("k" + i, "v" + i), deadline()));
    }
    pending.forEach(CompletableFuture::join);
  }

  static KvResult put(InProcessCluster cluster, int number, String key, String value) {
    Committed committed = cluster.replica(number).propose(command(key, value), deadline()).join();
    return KvResultCodec.decode(committed.result());
  }

  static Command command(String key, String value) {
    KvCommand put = new KvCommand.Put(RecordId.key(Bytes.utf8(key)), Bytes.utf8(value), 0, 0);
    return Command.of(Family.KV.id(), KvCommandCodec.encode(put));
  }

  static String get(InProcessCluster cluster, int number, String key, ReadConsistency consistency) {
    return value(query(cluster, number, key, consistency));
  }

  static String value(QueryResult reply) {
    return ((KvResult.Found) KvResultCodec.decode(reply.result())).value().toUtf8();
  }

  static QueryResult query(
      InProcessCluster cluster, int number, String key, ReadConsistency consistency) {
    return ask(cluster, number, key, consistency).join();
  }

  static CompletableFuture<QueryResult> ask(
      InProcessCluster cluster, int number, String key, ReadConsistency consistency) {
    Bytes payload = KvQueryCodec.encode(new KvQuery.Get(RecordId.key(Bytes.utf8(key))));
    return cluster
        .replica(number)
        .query(new Query(Family.KV.id(), payload), consistency, deadline(), Runnable::run);
  }

  static Deadline deadline() {
    return Deadline.after(InProcessCluster.PATIENCE);
  }

  static long applied(InProcessCluster cluster, int number) {
    return cluster.replica(number).status().appliedIndex();
  }

  static List<StateHash> hashes(InProcessCluster cluster, int leader, long barrier) {
    cluster
        .replica(leader)
        .propose(new KernelCommand.Barrier(barrier).toCommand(), deadline())
        .join();
    List<StateHash> hashes = new ArrayList<>();
    for (int number = 0; number < 3; number++) {
      BarrierSource source = new BarrierSource(cluster, number);
      hashes.add(
          Await.value(InProcessCluster.PATIENCE, cluster::describe, () -> source.at(barrier))
              .join());
    }
    return hashes;
  }

  private record BarrierSource(InProcessCluster cluster, int number) {
    java.util.Optional<CompletableFuture<StateHash>> at(long barrier) {
      return cluster.replica(number).hashes().find(barrier);
    }
  }
}
