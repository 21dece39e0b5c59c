package io.raftwood.server.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.peer.NodeAddress;
import io.raftwood.top.ClusterTop;
import io.raftwood.top.Cost;
import io.raftwood.top.CostTable;
import io.raftwood.top.RequestSampler;
import io.raftwood.top.Requester;
import io.raftwood.top.Subject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TopExchangeTest {
  private static final ClusterMap MAP = InitialPlacement.of(Formations.of(3, 1));
  private static final Subject KEY = new Subject(Subject.Kind.KEY, 2, Bytes.utf8("k"));

  private final Map<NodeAddress, TopExchange> running = new HashMap<>();

  private TopExchange start(String name, Optional<ClusterMap> map) {
    long earlier = System.nanoTime() - 1_000_000_000;
    RequestSampler sampler = new RequestSampler(earlier);
    sampler.add(earlier, new Requester("redis", "shop", 2), Optional.of(KEY), new Cost(1, 2, 3, 4));
    TopExchange node =
        new TopExchange(
            name,
            sampler,
            () -> map,
            (address, kind, request, timeout) -> running.get(address).serve(request));
    running.put(MAP.node(name).orElseThrow().raft(), node);
    return node;
  }

  @Test
  void nodesAreAddedUpAndTheOthersNamed() {
    start("n2", Optional.of(MAP));
    start("n3", Optional.empty());

    ClusterTop.Report report = start("n1", Optional.of(MAP)).collect(60).join();

    assertThat(report.costs().ranking(Subject.Kind.KEY, Cost.Measure.TIME, 9))
        .containsExactly(new CostTable.Row(KEY, new Cost(2, 4, 6, 8)));
    assertThat(report.missing()).isEqualTo(Map.of("n3", "does not respond"));
  }

  @Test
  void theResponseKeepsItsFormat() {
    assertThat(
            TopExchange.RESPONSE
                .encode(List.of(new CostTable.Row(KEY, new Cost(1, 2, 3, 4))))
                .toHex())
        .isEqualTo("01010403016b01020304");
  }
}
