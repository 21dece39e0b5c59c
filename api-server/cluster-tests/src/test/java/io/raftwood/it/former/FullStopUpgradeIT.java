package io.raftwood.it.former;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.cli.transfer.item.ItemLines;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.FormerBuild;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.workload.AcknowledgedWrites;
import io.raftwood.level.FeatureLevel;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A cluster from before the previous release is upgraded by a full stop, and not one node at a
 * time. {@code api-server/test/former/make-cluster} makes the three data directories.
 */
class FullStopUpgradeIT {
  private static final String FIXTURE = FormerBuild.V1_2_0.commit + "/three-nodes";
  private static final List<Integer> PORTS =
      List.of(21_280, 21_290, 21_281, 21_291, 21_282, 21_292);
  private static final ClusterSpec SPEC = ClusterSpec.calm().withDataGroups(2);
  private static final int WRITES = 100;

  @TempDir Path directory;

  @Test
  void twoOfThreeKilledNodesServeAllDataAlthoughOneLags() throws Exception {
    try (ProcessCluster cluster = killedNodes()) {
      cluster.launch(2);
      awaitLogged(cluster, 2, "waiting for n1, n2 to start with this release");
      cluster.start(1);
      cluster.awaitReady(2);
      assertThat(cluster.status(2).featureLevel()).isEqualTo(FeatureLevel.OLDEST_SERVED);
      assertWhole(cluster, 2);

      cluster.start(0);
      cluster.awaitEqualReplicas();
      assertWhole(cluster, 0);
    }
  }

  @Test
  void aLoneSurvivorIsRecovered() throws Exception {
    try (ProcessCluster cluster = killedNodes()) {
      String[] recover = {"admin", "unsafe-recover", "--confirm", "lose n1 n3"};
      assertThat(PackagedProgram.command(cluster.node(1), recover).awaitExit(Cluster.READY_LIMIT))
          .as(cluster::logs)
          .isZero();
      cluster.start(1);
      assertWhole(cluster, 1);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"FIRST", "V1_2_0"})
  @Tag("release")
  void aNodeThatIsUpgradedByMistakeReturnsToItsRelease(FormerBuild release) throws Exception {
    List<String> former = program(release);
    try (ProcessCluster cluster = ProcessCluster.start(SPEC, directory, former)) {
      AcknowledgedWrites before = write(cluster, "before");
      restart(cluster, 0, PackagedProgram.javaOptions());
      awaitLogged(cluster, 0, "an earlier release runs on n2, n3");
      assertThat(new PlainHttp(cluster).ask(0, "GET", "/readyz?verbose", "", "").text())
          .contains("admin level raise", "stop all nodes");
      AcknowledgedWrites meanwhile = write(cluster, "meanwhile");

      restart(cluster, 0, former);
      cluster.awaitReady(0);
      cluster.awaitEqualReplicas();
      assertThat(cluster.status(0).featureLevel()).isLessThan(FeatureLevel.OLDEST_SERVED);
      before.assertAllReadable(cluster, 0);
      meanwhile.assertAllReadable(cluster, 0);
    }
  }

  @Test
  @Tag("release")
  void aNodeThatHasMissedTheUpgradeAsksForItAndThenJoins() throws Exception {
    List<String> former = program(FormerBuild.V1_2_0);
    try (ProcessCluster cluster = killedNodes()) {
      cluster.launch(0);
      cluster.start(1);
      cluster.install(former);
      cluster.launch(2);
      assertThat(cluster.process(2).awaitExit(Cluster.READY_LIMIT)).isNotZero();
      assertThat(cluster.node(2).logLines()).anyMatch(line -> line.contains("install a newer"));

      cluster.install(PackagedProgram.javaOptions());
      cluster.start(2);
      cluster.awaitEqualReplicas();
      assertWhole(cluster, 2);
    }
  }

  private ProcessCluster killedNodes() throws IOException {
    FormerFiles.unpack(FIXTURE + ".zip", directory);
    PORTS.forEach(FreePorts::awaitFree);
    return ProcessCluster.stopped(SPEC, directory, PORTS);
  }

  private List<String> program(FormerBuild release) throws Exception {
    Optional<List<String>> former = release.javaOptions(directory);
    assumeTrue(former.isPresent(), "no commit " + release.commit);
    return former.get();
  }

  private static void restart(ProcessCluster cluster, int node, List<String> program)
      throws Exception {
    cluster.stop(node);
    cluster.install(program);
    cluster.launch(node);
  }

  private static AcknowledgedWrites write(Cluster cluster, String prefix) {
    AcknowledgedWrites writes = new AcknowledgedWrites(prefix);
    writes.write(cluster, 0, () -> writes.count() >= WRITES);
    return writes;
  }

  private static void awaitLogged(Cluster cluster, int node, String text) {
    Await.until(
        text,
        Cluster.READY_LIMIT,
        () -> cluster.node(node).logLines().stream().anyMatch(line -> line.contains(text)),
        cluster::logs);
  }

  private void assertWhole(Cluster cluster, int node) throws IOException {
    Path file = directory.resolve("export-" + node);
    String endpoint = "127.0.0.1:" + cluster.node(node).httpPort();
    new CommandsHere(cluster).run("export " + file + " -e " + endpoint).ok();
    try (InputStream then = getClass().getResourceAsStream(FIXTURE + ".jsonl")) {
      assertThat(Files.readAllLines(file))
          .filteredOn(line -> !line.equals(ItemLines.BEGIN) && !line.equals(ItemLines.END))
          .containsExactlyInAnyOrderElementsOf(
              new String(then.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
    }
  }
}
