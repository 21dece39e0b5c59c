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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the simulation of the control loops relies on: real nodes are wired as its models are. */
@Tag("cluster")
@Tag("long")
class LostNodesTest {
  @TempDir Path directory;
  private Cluster cluster;

  @Test
  void twoLostVotersOfTheCacheAreReplacedAndRemoved() throws Exception {
    try (CacheFiles memory = CacheFiles.create(directory);
        Cluster five =
            EmbeddedCluster.start(memory.in(ClusterSpec.threeNodes().withNodes(5)), directory)) {
      cluster = five;
      CommandsHere commands = new CommandsHere(cluster);
      PlacementAdmin admin = new PlacementAdmin(cluster);
      admin.change("groups/place?group=data-0&voters=n1,n4,n5");
      admin.change("groups/place?group=cache-0-e1&voters=n1,n2,n3");
      admin.awaitSettled("placed");
      cluster.stop(1);
      cluster.stop(2);
      await(
          "a refusal",
          () ->
              commands
                  .run("admin cache reset --yes --lost n2")
                  .err()
                  .contains("start n3, or name"));

      assertThat(commands.run("admin nodes drain n2").err()).contains("cache reset --lost");
      assertThat(commands.run("admin cache reset --yes --lost n2,n3,n4").err())
          .contains("n4 is up");
      assertThat(commands.run("admin cache reset --yes --lost n2,n3").ok())
          .contains("epoch 2, led by");
      assertThat(status(0, "/admin/cache/abandon?epoch=1&lost=n2,n3")).as("a retry").isEqualTo(200);
      assertThat(status(0, "/admin/cache/abandon?epoch=2&lost=n2,n3"))
          .as("a live cache")
          .isEqualTo(409);
      commands.run("admin nodes remove n2 --wait").ok();
      commands.run("admin nodes remove n3 --wait").ok();

      assertThat(PlacementAdmin.voters(admin.groups().get("meta")))
          .containsExactly("n1", "n4", "n5");
      await("a write to the cache", () -> status(3, "/cache/put?key=k&val=v") == 200);
    }
  }

  @Test
  void aVoterThatRestartsDuringItsMoveKeepsItsVote() throws Exception {
    try (Cluster three = EmbeddedCluster.start(ClusterSpec.calm(), directory)) {
      cluster = three;
      PlacementAdmin admin = new PlacementAdmin(cluster);
      admin.change("groups/place?group=data-0&voters=n1&force=true");
      admin.awaitSettled("one voter");
      assertThat(status(0, "/put?key=k&val=v")).isEqualTo(200);
      // n3 stops well before it could catch up and be promoted.
      admin.change("groups/place?group=data-0&voters=n3");
      cluster.stop(2);
      cluster.stop(0);

      cluster.launch(0);
      cluster.launch(2);

      admin.awaitSettled("moved");
      assertThat(new PlainHttp(cluster).ask(2, "GET", "/get?key=k", "", "").text()).isEqualTo("v");
    }
  }

  private int status(int node, String write) throws IOException {
    return new PlainHttp(cluster).ask(node, "POST", write, "", "").status();
  }

  private void await(String what, Await.Condition condition) {
    Await.until(what, Cluster.READY_LIMIT, condition, cluster::logs);
  }
}
