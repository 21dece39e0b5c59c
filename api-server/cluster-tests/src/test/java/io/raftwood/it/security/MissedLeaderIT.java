package io.raftwood.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.TestCertificates;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.PlacementAdmin;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.tls.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With TLS, a node is frozen while another one joins and becomes the leader of all groups. */
@Tag("release")
class MissedLeaderIT {
  private static final Duration LIMIT = Duration.ofSeconds(120);
  private static final int AWAY = 2;

  /** Until the others give up their connections, the kernel keeps their news for a frozen node. */
  private static final Duration FROZEN_BEFORE = Duration.ofSeconds(15);

  @TempDir Path directory;

  @Test
  void theNodeLearnsOfTheNewLeaderAndCatchesUp() throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(spec(), directory)) {
      PlacementAdmin admin = new PlacementAdmin(cluster);
      PlainHttp http = new PlainHttp(cluster);
      cluster.pause(AWAY);
      Await.pause(FROZEN_BEFORE.toNanos());

      int added = cluster.prepareNode(directory);
      NodeFiles files = cluster.node(added);
      admin.change(
          "nodes/add?node=n4&http=127.0.0.1:%d&raft=127.0.0.1:%d"
              .formatted(files.httpPort(), files.raftPort()));
      cluster.start(added);
      admin.change("nodes/replace?node=n1&by=n4");
      for (String group : List.of("data-0", "meta")) {
        Await.until(
            "n4 leads " + group,
            LIMIT,
            () -> {
              admin.response("leader/transfer?node=n4&group=" + group, "");
              return cluster.leader(group).equals(Optional.of(added));
            },
            cluster::logs);
      }
      assertThat(http.status(added, "GET", "/put?key=k&val=news", "", "")).isEqualTo(200);

      cluster.resume(AWAY);

      Await.until(
          "n3 has the write",
          LIMIT,
          () -> http.ask(AWAY, "GET", "/get?key=k&consistency=local", "", "").text().equals("news"),
          cluster::logs);
      cluster.awaitReady(AWAY);
    }
  }

  private static ClusterSpec spec() {
    ClusterSpec spec = ClusterSpec.threeNodes().with("cache.enabled", "false");
    for (int node = 0; node < 4; node++) {
      TlsFiles files = TestCertificates.node("n" + (node + 1));
      spec =
          spec.withEnvironment(
              node,
              Map.of(
                  "RAFTWOOD_TLS_CA", files.ca().toString(),
                  "RAFTWOOD_TLS_CERTIFICATE", files.certificate().toString(),
                  "RAFTWOOD_TLS_KEY", files.key().toString()));
    }
    return spec;
  }
}
