package io.raftwood.server.samples;

import static io.raftwood.server.samples.Samples.elected;
import static io.raftwood.server.samples.Samples.follower;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.admin.NodeSample;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SampleExchangeTest {
  private static final ClusterMap MAP = InitialPlacement.of(Formations.of(3, 1));

  private final Map<NodeAddress, SampleExchange> running = new HashMap<>();
  private final List<NodeSample> sent = new ArrayList<>();

  private record Node(SampleStore store, SampleExchange exchange) {}

  private Node start(String name, Optional<ClusterMap> map) {
    SampleStore store = new SampleStore(() -> 100);
    Node node = new Node(store, new SampleExchange(name, store, () -> map, this::call));
    running.put(MAP.node(name).orElseThrow().raft(), node.exchange);
    return node;
  }

  private CompletableFuture<Bytes> call(
      NodeAddress address, PeerMessageKind kind, Bytes request, Duration timeout) {
    if (!running.containsKey(address)) {
      return CompletableFuture.failedFuture(new IllegalStateException(kind + " after " + timeout));
    }
    return running
        .get(address)
        .serve(request)
        .thenApply(response -> {
          sent.addAll(SampleExchange.RESPONSE.decode(response));
          return response;
        });
  }

  @Test
  void aRestartedNodeGetsItsOwnPastBackAndThenOnlyWhatIsNew() {
    Node n2 = start("n2", Optional.of(MAP));
    start("n1", Optional.of(MAP)).store.add(List.of(elected("n1", 50, 2)));
    n2.store.add(List.of(follower("n2", 50)));
    n2.exchange.fetch(MAP);

    Node restarted = start("n1", Optional.of(MAP));
    restarted.exchange.fetch(MAP);
    assertThat(restarted.store.settled()).containsExactly(elected("n1", 50, 2), follower("n2", 50));

    sent.clear();
    n2.store.add(List.of(follower("n2", 55), follower("n3", 55)));
    restarted.exchange.fetch(MAP);
    assertThat(sent).containsExactly(follower("n2", 55));
  }

  @Test
  void aNodeOutsideTheClusterGivesNothing() {
    start("n2", Optional.empty()).store.add(List.of(follower("n2", 50)));
    Node n1 = start("n1", Optional.of(MAP));
    n1.exchange.fetch(MAP);
    assertThat(n1.store.settled()).isEmpty();
  }

  @Test
  void theResponseKeepsItsFormat() {
    assertThat(SampleExchange.RESPONSE.encode(List.of(elected("n1", 50, 2))).toHex())
        .isEqualTo(
            "0101026e3132"
                + "8827f403e807050a0a00c60a000000009601000000"
                + "00e8072a8008010280e6fe8907"
                + "013106646174612d3002");
  }
}
