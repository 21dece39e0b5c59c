package io.raftwood.raft.jraft;

import static io.raftwood.raft.jraft.ReplicaCalls.put;
import static io.raftwood.raft.jraft.ReplicaCalls.putMany;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Change;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.Formations;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.apply.ChangeSource;
import io.raftwood.watch.ChangeHosts;
import io.raftwood.watch.ChangeRead;
import io.raftwood.watch.ChangeService;
import io.raftwood.watch.NodeChanges;
import io.raftwood.watch.Watcher;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes across the restart of each node, with real messages between them. */
class ChangesIT {
  private static final String GROUP = "data-0";
  private static final int RECORDS = 300;

  @TempDir Path directory;

  private final Map<Integer, NodeChanges> feeds = new HashMap<>();

  @Test
  void noneIsMissedWhenAllNodesAreRestartedOneAfterAnother() {
    NodeAddress guestAddress = new NodeAddress("127.0.0.1", FreePorts.take(1).get(0));
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, JRaftGroupIT.SETTINGS);
        JRaftRuntime guest = new JRaftRuntime(guestAddress)) {
      guest.start();
      IntStream.range(0, 3).forEach(number -> follow(cluster, number));
      feeds.put(3, feed(cluster, 3, guest, group -> Optional.empty()));
      putMany(cluster, cluster.awaitLeader(), 0, RECORDS);
      for (int number = 0; number < 3; number++) {
        feeds.remove(number).close();
        cluster.stop(number);
        put(cluster, cluster.awaitLeader(), "without" + number, "value");
        cluster.start(number);
        follow(cluster, number);
        cluster.awaitLeader();
        ChangeRing ring = cluster.replica(number).changes();
        Await.until(
            InProcessCluster.PATIENCE,
            () -> "begins at " + ring.begin(),
            () -> ring.walk(ChangePosition.FIRST).isPresent());
      }
      List<Change> expected = read(0);
      assertThat(expected).extracting(Change::name).endsWith(Bytes.utf8("without2"));
      assertThat(read(1)).isEqualTo(expected);
      assertThat(read(2)).isEqualTo(expected);
      assertThat(read(3)).as("a node without a replica").isEqualTo(expected);
    } finally {
      feeds.values().forEach(NodeChanges::close);
    }
  }

  private void follow(InProcessCluster cluster, int number) {
    Function<String, Optional<ChangeSource>> replica =
        group -> Optional.of(cluster.replica(number));
    JRaftRuntime runtime = cluster.runtime(number);
    runtime.serve(PeerMessageKind.CHANGES, new ChangeService(replica, Runnable::run));
    feeds.put(number, feed(cluster, number, runtime, replica));
  }

  private static NodeChanges feed(
      InProcessCluster cluster,
      int number,
      JRaftRuntime runtime,
      Function<String, Optional<ChangeSource>> replica) {
    Optional<ClusterMap> map = Optional.of(map(cluster));
    return new NodeChanges(
        ChangeHosts.asWanted("node" + number), () -> map, replica, runtime.transport(), 1 << 20);
  }

  private static ClusterMap map(InProcessCluster cluster) {
    List<NodeRecord> nodes = new ArrayList<>();
    for (int number = 0; number < 3; number++) {
      PeerId peer = cluster.peer(number);
      NodeAddress address = new NodeAddress(peer.host(), peer.port());
      String incarnation = Formations.incarnation(number + 1);
      nodes.add(new NodeRecord("node" + number, address, address, incarnation, 0, 1));
    }
    List<String> names = nodes.stream().map(NodeRecord::name).toList();
    GroupRecord group = new GroupRecord(GROUP, 0, 1024, names, List.of());
    return new ClusterMap("0".repeat(32), 1, nodes, List.of(group));
  }

  /** All changes from the first on. */
  private List<Change> read(int number) {
    List<Change> changes = new ArrayList<>();
    ChangePosition[] next = {ChangePosition.FIRST};
    try (Watcher watcher = feeds.get(number).watch(ChangeFilter.ALL, () -> {})) {
      Await.until(
          InProcessCluster.PATIENCE,
          () -> "node " + number + " at " + next[0],
          () -> {
            ChangeRead.Page page = (ChangeRead.Page) watcher.read(GROUP, next[0], 10_000).join();
            changes.addAll(page.changes());
            next[0] = page.next();
            return changes.size() == RECORDS + 3;
          });
    }
    return changes;
  }
}
