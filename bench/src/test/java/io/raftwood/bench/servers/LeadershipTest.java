package io.raftwood.bench.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.fixtures.LoopbackServer;
import io.raftwood.bench.wire.Dialect;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LeadershipTest {
  private static final String METRIC = "raftwood_raft_is_leader{group=\"%s\"} %d.0%n";

  @Test
  void aNodeOfRaftwoodSaysWhetherItLeadsTheRecords() throws IOException {
    String follower = METRIC.formatted("meta", 1) + METRIC.formatted("data-0", 0);
    assertFirstIsFound(Dialect.HUSTDB, METRIC.formatted("data-0", 1), follower);
  }

  @Test
  void aMemberOfEtcdSaysWhoLeads() throws IOException {
    String status = "{\"header\":{\"member_id\":\"%d\"},\"leader\":\"7\"}";
    assertFirstIsFound(Dialect.ETCD_JSON, status.formatted(7), status.formatted(8));
  }

  @Test
  void withoutLeaderItIsAllOfThem() throws IOException {
    try (LoopbackServer one = responding("{}");
        LoopbackServer two = responding("{}")) {
      Peer peer = peer(Dialect.HUSTDB, one, two);
      assertThat(Leadership.endpoints(peer)).isEqualTo(peer.endpoints());
    }
  }

  private static void assertFirstIsFound(Dialect dialect, String leader, String follower)
      throws IOException {
    try (LoopbackServer first = responding(leader);
        LoopbackServer second = responding(follower)) {
      assertThat(Leadership.endpoints(peer(dialect, first, second)))
          .containsExactly(first.address());
    }
  }

  private static LoopbackServer responding(String body) throws IOException {
    return new LoopbackServer(request -> LoopbackServer.response("200 OK", body));
  }

  private static Peer peer(Dialect dialect, LoopbackServer... servers) {
    return new InstalledPeer(
        "peer",
        "none",
        List.of(servers).stream().map(LoopbackServer::address).toList(),
        dialect,
        Map.of(),
        new ServerGroup(Map.of(), Distance.NONE));
  }
}
