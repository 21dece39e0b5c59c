package io.raftwood.raft.jraft;

import static io.raftwood.raft.jraft.ReplicaCalls.deadline;
import static io.raftwood.raft.jraft.ReplicaCalls.get;
import static io.raftwood.raft.jraft.ReplicaCalls.hashes;
import static io.raftwood.raft.jraft.ReplicaCalls.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.machine.RecordMover;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.storage.StorageSnapshot;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group is raised, and its leader stops while the records go into the order of their names. */
class RecordMoveIT {
  private static final int RECORDS = 6000;
  private static final int BUNDLE = 500;

  @TempDir Path directory;

  @Test
  void goesOnUnderTheNextLeaderAndIsTheSameOnEveryReplica() {
    List<Command> puts =
        IntStream.range(0, RECORDS).mapToObj(i -> ReplicaCalls.command("k" + i, "v" + i)).toList();
    List<Command> bundles =
        IntStream.iterate(0, from -> from < RECORDS, from -> from + BUNDLE)
            .mapToObj(from -> BundleCodec.ofCommands(puts.subList(from, from + BUNDLE)))
            .toList();
    InProcessCluster.storeAtFirstLevel(directory, 3, System.currentTimeMillis(), bundles);
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, JRaftGroupIT.SETTINGS)) {
      int first = cluster.awaitLeader();
      assertThat(isMoving(cluster, first)).isTrue();
      cluster.stop(first);

      int second = cluster.awaitLeader();
      assertThat(put(cluster, second, "k1", "new")).isEqualTo(new KvResult.Stored(2));
      assertThat(count(cluster, second)).isEqualTo(RECORDS);
      cluster.start(first);
      for (int number = 0; number < 3; number++) {
        int replica = number;
        Await.until(
            InProcessCluster.PATIENCE, cluster::describe, () -> !isMoving(cluster, replica));
      }
      assertThat(get(cluster, first, "k1", ReadConsistency.LINEARIZABLE)).isEqualTo("new");
      assertThat(get(cluster, first, "k5999", ReadConsistency.LINEARIZABLE)).isEqualTo("v5999");
      assertThat(count(cluster, first)).isEqualTo(RECORDS);
      assertThat(Set.copyOf(hashes(cluster, cluster.awaitLeader(), 7))).hasSize(1);
      assertThat(cluster.faults).isEmpty();
    }
  }

  private static boolean isMoving(InProcessCluster cluster, int number) {
    cluster.awaitLeader();
    try (StorageSnapshot moment = cluster.replica(number).hold(deadline(), Runnable::run).join()) {
      return new RecordMover().next(moment, 0).isPresent();
    }
  }

  private static long count(InProcessCluster cluster, int number) {
    Bytes count =
        KvQueryCodec.encode(new KvQuery.CountRange(RecordKind.KEY, Bytes.EMPTY, NameRange.ALL));
    Bytes reply =
        cluster
            .replica(number)
            .query(
                new Query(Family.KV.id(), count),
                ReadConsistency.LINEARIZABLE,
                deadline(),
                Runnable::run)
            .join()
            .result();
    return ((KvResult.RangeCount) KvResultCodec.decode(reply)).count();
  }
}
