package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlacementAdmin;
import io.raftwood.it.PlainHttp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The wiring of healing, by its commands; {@code ControlSimTest} has its rules. */
@Tag("cluster")
@Tag("long")
class HealingTest {
  @TempDir Path directory;
  private Cluster cluster;
  private CommandsHere commands;

  @Test
  void aDeadNodeIsHealedAfterAPauseAndMayReturn() throws Exception {
    ClusterSpec spec = ClusterSpec.threeNodes().withNodes(4);
    for (int node = 0; node < spec.nodes(); node++) {
      spec =
          spec.withEnvironment(
              node, Map.of("RAFTWOOD_NODE_ZONE", "abcc".substring(node, node + 1)));
    }
    try (Cluster four = EmbeddedCluster.start(spec, directory)) {
      cluster = four;
      commands = new CommandsHere(cluster);
      PlacementAdmin admin = new PlacementAdmin(cluster);
      assertThat(commands.run("admin healing").ok()).isEqualTo("healing is on, after 30m\n");
      assertThat(commands.run("admin healing on --after 1s").err()).contains("within 5s..365d");
      assertThat(admin.response("healing/on?millis=4999", "")).startsWith("400");
      assertThat(commands.run("admin healing on --after 5s").ok()).contains("after 5s");
      assertThat(commands.run("admin healing pause 1h").ok()).contains("after 5s; paused until");
      commands.run("admin leader zones c,b --wait").ok();
      assertThat(cluster.awaitLeader("data-0")).isEqualTo(2);
      assertThat(new PlainHttp(cluster).status(0, "POST", "/put?key=k&val=v", "", ""))
          .isEqualTo(200);

      cluster.stop(2);
      awaitStatus("n3 is due for healing at .*, after a pause");
      Await.until(
          "the next zone leads",
          Cluster.READY_LIMIT,
          () -> cluster.awaitLeader("data-0") == 1,
          cluster::logs);
      assertThat(PlacementAdmin.voters(admin.groups().get("data-0"))).contains("n3");
      commands.run("admin healing resume").ok();

      awaitStatus("One zone may fail. Leaders are kept in c, else in b.\nn3 was healed at");
      assertThat(PlacementAdmin.voters(admin.groups().get("data-0")))
          .containsExactly("n4", "n2", "n1");
      assertThat(cluster.logs()).contains("action=heal node=n3 data-0=n4,n2,n1");
      assertThat(commands.run("admin check").ok()).contains("n4").doesNotContain("n3");
      assertThat(List.of(readyWithout("n3"), readyWithout("n2,n4"))).containsExactly(200, 503);
      cluster.start(2);
      commands.run("admin check").ok();
      assertThat(new PlainHttp(cluster).ask(2, "GET", "/get?key=k", "", "").text()).isEqualTo("v");
      assertThat(commands.run("admin healing off").ok()).isEqualTo("healing is off\n");
    }
  }

  private int readyWithout(String nodes) throws IOException {
    return new PlainHttp(cluster).status(0, "GET", "/readyz?without=" + nodes, "", "");
  }

  private void awaitStatus(String pattern) {
    Await.until(
        pattern,
        Cluster.READY_LIMIT,
        () -> Pattern.compile(pattern).matcher(commands.run("admin status").out()).find(),
        () -> commands.run("admin status").out() + cluster.logs());
  }
}
