package io.raftwood.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.membership.join.DataDirectory;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes, known by their ports 1 to 3. */
class WatchDemandTest {
  private static final long FULL = 32 << 20;
  private static final long SMALL = WatchDemand.UNWATCHED_BYTES;

  @TempDir Path directory;
  private final Map<Integer, WatchDemand> nodes = new TreeMap<>();
  private final Map<Integer, NodeRecord> members = new TreeMap<>();
  private final Set<Integer> down = new HashSet<>();
  private int messages;

  @BeforeEach
  void found() {
    List.of(1, 2, 3).forEach(node -> start(node, "first"));
  }

  @Test
  void buffersAreSmallAndNothingIsSentUntilAnyNodeHasAWatcher() {
    tick(10);
    assertThat(budgets()).containsOnly(SMALL);
    assertThat(messages).isZero();

    nodes.get(2).noteWatcher();

    assertThat(budgets()).containsOnly(FULL);
    messages = 0;
    tick(10);
    assertThat(messages).isZero();
  }

  @Test
  void aRestartOfAllNodesForgetsNeitherState() {
    found();
    tick(10);
    assertThat(budgets()).containsOnly(SMALL);

    nodes.get(1).noteWatcher();
    found();
    down.addAll(nodes.keySet());
    tick(10);

    assertThat(budgets()).containsOnly(FULL);
  }

  @Test
  void aNodeThatWasDownOrHasANewDiskLearnsItFromAnyOther() {
    tick(10);
    down.add(3);
    nodes.get(1).noteWatcher();
    assertThat(budgets()).containsExactly(FULL, FULL, SMALL);

    down.clear();
    start(1, "second");
    tick(10);

    assertThat(budgets()).containsOnly(FULL);
  }

  @Test
  void besideNodesOfAnEarlierReleaseBuffersAreFullAndNothingIsSent() {
    tick(9);
    nodes.get(1).noteWatcher();
    tick(9);

    assertThat(budgets()).containsOnly(FULL);
    assertThat(messages).isZero();
  }

  @Test
  void aDirectoryOfAnEarlierReleaseMayHaveHadWatchers() {
    DataDirectory.open(directory.resolve("n1old"), "n1", List.of()).close();
    start(1, "old");
    tick(10);

    assertThat(budgets()).containsOnly(FULL);
  }

  private void start(int node, String disk) {
    String name = "n" + node;
    try (var data = DataDirectory.open(directory.resolve(name + disk), name, List.of())) {
      var address = new NodeAddress("127.0.0.1", node);
      members.put(node, new NodeRecord(name, address, address, data.current().incarnation(), 0, 1));
      nodes.put(
          node,
          new WatchDemand(data, () -> List.copyOf(members.values()), this::call, Runnable::run));
    }
  }

  private CompletableFuture<Bytes> call(
      NodeAddress to, PeerMessageKind kind, Bytes request, Duration timeout) {
    messages++;
    return down.contains(to.port())
        ? CompletableFuture.failedFuture(new IOException("down"))
        : nodes.get(to.port()).serve(request);
  }

  private void tick(int level) {
    nodes.values().forEach(node -> node.tick(level));
  }

  private List<Long> budgets() {
    return nodes.values().stream().map(node -> node.budget(FULL).getAsLong()).toList();
  }
}
