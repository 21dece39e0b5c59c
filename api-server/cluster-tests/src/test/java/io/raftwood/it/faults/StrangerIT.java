package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.PlacementAdmin;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node dies, and its Raft address goes to a cluster of one node, which has the same name. */
@Tag("release")
class StrangerIT {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final ClusterSpec SPEC =
      ClusterSpec.threeNodes().with("cache.enabled", "false").with("http.request-timeout", "2s");

  @TempDir Path directory;
  private ProcessCluster ours;
  private int follower;
  private int last;

  @Test
  void noRequestIsServedAcrossTheClusters() throws Exception {
    try (ProcessCluster started = ProcessCluster.start(SPEC, directory.resolve("ours"))) {
      ours = started;
      ours.kill(0);
      last = ours.awaitLeader("data-0", 0);
      follower = 3 - last;
      try (ProcessCluster theirs = stranger()) {
        membersRestartAndRejoin();
        ours.kill(follower);
        assertNothingCrosses(theirs);
        assertThat(theirs.node(0).logLines())
            .anyMatch(line -> line.contains("refused requests from 127.0.0.1"));
        assertThat(ours.node(last).logLines())
            .anyMatch(line ->
                line.contains("node 'n1' counts as down")
                    && line.contains("it is node 'n1' of cluster"));
        assertRecoveryIsPlanned();
      }
    }
  }

  private void membersRestartAndRejoin() throws Exception {
    ours.kill(follower);
    ours.start(follower);
    int added = ours.prepareNode(directory.resolve("ours"));
    NodeFiles files = ours.node(added);
    new PlacementAdmin(ours)
        .change(
            "nodes/add?node=n4&http=127.0.0.1:%d&raft=127.0.0.1:%d"
                .formatted(files.httpPort(), files.raftPort()));
    ours.start(added);
    ours.kill(added);
  }

  private void assertRecoveryIsPlanned() throws Exception {
    ours.kill(last);
    PackagedProgram.command(ours.node(last), "admin", "unsafe-recover", "--confirm", "no")
        .awaitExit(LIMIT);
    assertThat(ours.node(last).logLines()).anyMatch(line -> line.startsWith("given up: n1, "));
  }

  private ProcessCluster stranger() throws Exception {
    List<Integer> ports = List.of(FreePorts.take(1).get(0), ours.node(0).raftPort());
    return ProcessCluster.open(SPEC.withNodes(1), directory.resolve("theirs"), ports);
  }

  /** Once the last leader has resigned, only the dead node's report says that it leads. */
  private void assertNothingCrosses(ProcessCluster theirs) throws Exception {
    PlainHttp here = new PlainHttp(ours);
    PlainHttp there = new PlainHttp(theirs);
    assertThat(there.status(0, "GET", "/put?key=owner&val=stranger", "", "")).isEqualTo(200);
    Await.until(
        "the last node has resigned",
        LIMIT,
        () -> here.status(last, "GET", "/readyz", "", "") == 503,
        ours::logs);

    Await.until(
        "a write that certainly fails",
        LIMIT,
        () -> {
          var reply = here.ask(last, "GET", "/put?key=order&val=paid", "", "");
          assertThat(reply.status()).isNotEqualTo(200);
          return reply.header("Error").orElse("").startsWith("no-quorum");
        },
        ours::logs);
    var read = here.ask(last, "GET", "/get?key=owner&consistency=linearizable", "", "");
    assertThat(read.header("Error").orElse(read.text())).startsWith("no-quorum");
    assertThat(there.status(0, "GET", "/get?key=order", "", "")).isEqualTo(404);
  }
}
