package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.ProcessCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An exception that is planted in a data machine, on three processes. */
@Tag("release")
class ContainmentIT {
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final String GROUP = "data-0";
  private static final String PLANTED = "/put?key=k&val=planted-exception";

  @TempDir Path directory;

  private ProcessCluster cluster;

  @Test
  void endsNoNodeAndLeavesNoReplicaInServiceThatDiffers() throws Exception {
    List<String> defective = new ArrayList<>(PackagedProgram.javaOptions());
    defective.add(0, "-Draftwood.test-faults=apply-throws");
    ClusterSpec spec = ClusterSpec.calm().with("node.warm-up", "0s");
    try (ProcessCluster started = ProcessCluster.start(spec, directory, defective)) {
      cluster = started;
      thrownEverywhere();

      for (int i = 0; i < 3; i++) {
        cluster.kill(i);
      }
      cluster.launch(0);
      cluster.install(PackagedProgram.javaOptions());
      cluster.launch(1);
      cluster.start(2);
      cluster.awaitEqualReplicas();
      assertThat(ask(2, "/get?key=k").text()).isEqualTo("before");

      thrownInTheLeaderAlone(defective);
    }
  }

  private void thrownEverywhere() throws IOException {
    int follower = (cluster.awaitLeader(GROUP) + 1) % 3;
    assertThat(ask(follower, "/put?key=k&val=before").status()).isEqualTo(200);
    String entry =
        """
        {"call":"put","key":"a","val":"1"}
        {"call":"put","key":"k","val":"planted-exception"}
        {"call":"put","key":"z","val":"1"}
        """;
    assertThat(post(follower, "/batch", entry).text().lines())
        .satisfiesExactly(
            line -> assertThat(line).contains("\"status\":200"),
            line -> assertThat(line).contains("\"error\":\"outcome-unknown\""),
            line -> assertThat(line).contains("\"status\":200"));
    assertThat(ask(follower, PLANTED).header("Error")).contains("outcome-unknown");
    for (int i = 0; i < 3; i++) {
      int node = i;
      await("n" + (i + 1) + " is verified", () -> isVerifiedAfterAnException(node));
      assertThat(metrics(i))
          .doesNotContain("snapshot_index{group=\"data-0\"} 0.0")
          .contains("raftwood_contained_exceptions_total{group=\"data-0\"} 2.0")
          .contains("raftwood_alarms{kind=\"exception\"} 1.0");
      assertThat(cluster.node(i).logLines()).filteredOn(l -> l.contains("CONTAINED")).hasSize(1);
      assertThat(ask(i, "/get?key=k").text()).isEqualTo("before");
      assertThat(ask(i, "/get?key=z").text()).isEqualTo("1");
    }
    cluster.awaitEqualReplicas();
  }

  private boolean isVerifiedAfterAnException(int node) throws IOException {
    HttpReply ready = ask(node, "/readyz?verbose");
    return ready.status() == 200
        && ready.text().contains("[!]exception:data-0 a command of family 1")
        && !ready.text().contains("in progress");
  }

  private void thrownInTheLeaderAlone(List<String> defective) throws Exception {
    await("n1 leads", () -> cluster.awaitLeader(GROUP) == 0);
    Path history = Files.createDirectory(cluster.node(0).data().resolve("raft/data-0/history"));
    assertThat(ask(1, PLANTED).header("Error")).contains("outcome-unknown");
    await("n1 is quarantined", this::isQuarantined);
    await("its history is deleted", () -> Files.notExists(history));
    assertTheOthersGoOn("one");

    cluster.kill(0);
    cluster.install(defective);
    cluster.launch(0);
    await("n1 stays quarantined", this::isQuarantined);
    assertTheOthersGoOn("two");

    for (int other : List.of(1, 2)) {
      await("the audit ends", () -> !ask(other, "/readyz?verbose").text().contains("in progress"));
    }
    // It is as defective as before, so it must not get the entry again.
    cluster.kill(0);
    cluster.wipe(0);
    cluster.start(0);
    cluster.awaitEqualReplicas();
    assertThat(ask(0, "/readyz?verbose").text()).doesNotContain("[!]divergence");
  }

  private boolean isQuarantined() throws IOException {
    HttpReply ready = ask(0, "/readyz?verbose");
    return ready.status() == 503 && ready.text().contains("[!]divergence:data-0 n1 has diverged");
  }

  /** Also through the quarantined node, which has another value and must not show it. */
  private void assertTheOthersGoOn(String key) throws IOException {
    cluster.awaitLeader(GROUP, 0);
    await("a write", () -> ask(0, "/put?val=1&key=" + key).status() == 200);
    for (String consistency : List.of("local", "lease", "linearizable")) {
      assertThat(ask(0, "/get?key=k&consistency=" + consistency).text())
          .isEqualTo("planted-exception");
    }
  }

  private void await(String what, Await.Condition condition) {
    Await.until(what, LIMIT, condition, cluster::logs);
  }

  private String metrics(int node) throws IOException {
    return ask(node, "/metrics").text();
  }

  private HttpReply ask(int node, String target) throws IOException {
    try (HustdbClient client = cluster.client(node, LIMIT)) {
      return client.request("GET", target, new byte[0]);
    }
  }

  private HttpReply post(int node, String target, String body) throws IOException {
    try (HustdbClient client = cluster.client(node, LIMIT)) {
      return client.request("POST", target, body.getBytes(StandardCharsets.UTF_8));
    }
  }
}
