package io.raftwood.it.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cli.CliRun;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlacementAdmin;
import io.raftwood.it.PlainHttp;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code raftwood admin grow} on one group and four nodes. */
@Tag("cluster")
@Tag("long")
class AdminGrowTest {
  /** How many steps are left depends on how far the coordinator came before it stopped. */
  private static final Pattern PROGRESS = Pattern.compile("growth: (1 step|\\d+ steps) left");

  @Test
  void growthIsRefusedPlannedAndOutlivesItsCoordinator(@TempDir Path directory) throws Exception {
    try (Cluster cluster = EmbeddedCluster.start(ClusterSpec.calm().withNodes(4), directory)) {
      PlainHttp http = new PlainHttp(cluster);
      // Slots 97 and 832.
      assertThat(http.ask(3, "POST", "/redis", "", "MSET a 1 zz 2").text()).startsWith("+OK");
      Await.until(
          "all nodes respond",
          Cluster.READY_LIMIT,
          () -> admin(cluster, "grow --dry-run").err().contains("would break"),
          cluster::logs);
      assertRefusals(cluster);
      assertPinnedDatabasesWork(http);
      assertPlanAndWarnings(cluster, http);
      assertThat(admin(cluster, "status").out()).doesNotContain("growth");

      int coordinator = cluster.awaitLeader("meta");
      new PlacementAdmin(cluster).change("grow?groups=2&force=true");
      // Slots 97 and 98, which the split leaves together.
      http.ask(coordinator, "POST", "/redis", "", "SINTER a b");
      admin(cluster, "guard");
      cluster.stop(coordinator);
      // The node that took the request may be gone, and the others' maps follow.
      Await.until(
          "the status shows the growth",
          Cluster.READY_LIMIT,
          () -> PROGRESS.matcher(admin(cluster, "status").out()).find(),
          cluster::logs);
      assertThat(admin(cluster, "grow --groups 3").err()).contains("the cluster is growing");
      cluster.start(coordinator);
      CliRun grown = admin(cluster, "grow --groups 2 --wait --wait-timeout 180");

      assertThat(grown.out()).as(grown.err()).endsWith("done\n");
      assertThat(admin(cluster, "grow --groups 2").out())
          .contains("512..1024", "n4", "no splits or moves")
          .containsPattern("512\\.\\.1024 .* 2,5,7,9,11,13,15\n");
      assertThat(admin(cluster, "grow --groups 1").err()).contains("cannot be merged");
      assertThat(http.ask(3, "GET", "/get?key=zz", "", "").text()).isEqualTo("2");
      assertThat(admin(cluster, "guard").out()).contains("mset", "sinter");
      assertPinnedDatabasesWork(http);
      assertThat(admin(cluster, "check").exitCode()).isZero();
      cancelsASplitThatWaitsForAVoter(cluster);
    }
  }

  @Test
  void aServiceInItsOwnDatabaseRunsThroughGrowth(@TempDir Path directory) throws Exception {
    try (Cluster cluster = EmbeddedCluster.start(ClusterSpec.calm(), directory)) {
      Shop running = new Shop(cluster, 3);
      running.sell();
      CompletableFuture<CliRun> growth =
          CompletableFuture.supplyAsync(
              () -> admin(cluster, "grow --groups 3 --wait --wait-timeout 180"),
              Thread.ofPlatform().daemon()::start);
      while (!growth.isDone()) {
        running.sell();
      }
      assertThat(growth.join().out())
          .as(growth.join().err())
          .containsPattern("pin database 3 to slot \\d+, for /batch, /txn")
          .endsWith("done\n");

      for (Shop shop : List.of(running, new Shop(cluster, 5))) {
        shop.sell();
        shop.assertComplete();
      }
      assertThat(admin(cluster, "check").exitCode()).isZero();
    }
  }

  private static void assertPinnedDatabasesWork(PlainHttp http) throws Exception {
    for (int database = 1; database <= 2; database++) {
      assertThat(http.ask(3, "POST", "/redis?db=" + database, "", "MSET a 1 zz 2 {t}a 3").text())
          .startsWith("+OK");
    }
  }

  private static void assertPlanAndWarnings(Cluster cluster, PlainHttp http) throws Exception {
    String dryRun = "grow --groups 2 --force --dry-run";
    assertThat(admin(cluster, "hash-tags off").exitCode()).isZero();
    CliRun plan = admin(cluster, dryRun);
    assertThat(plan.out())
        .contains("pin database 1 to slot 0, for mset", "pin database 2 to slot 512, for mset")
        .contains("pin the unused databases by default: 3, 4, 5,")
        .contains("split data-1 off data-0 at slot 512", " to n4");
    assertThat(plan.err()).contains("warning: the split guard").doesNotContain("hash tags");

    http.ask(3, "POST", "/redis?db=3", "", "SET {t}b 1");
    assertThat(admin(cluster, dryRun).err())
        .contains("warning: hash tags are off, and the key '{t}b' of database 3 has one");
    assertThat(admin(cluster, "hash-tags on").exitCode()).isZero();
    assertThat(admin(cluster, dryRun).err()).doesNotContain("hash tags");
  }

  private static void assertRefusals(Cluster cluster) throws Exception {
    PlacementAdmin operator = new PlacementAdmin(cluster);
    assertThat(admin(cluster, "grow").exitCode()).isEqualTo(ExitCode.CONFLICT);
    assertThat(admin(cluster, "grow --groups 65").err()).contains("at most 64");
    assertThat(admin(cluster, "grow --cancel --dry-run").err()).contains("cannot be combined");
    assertThat(operator.response("grow?groups=", "")).startsWith("400");
    assertThat(operator.response("split?group=data-0&slot=512", ""))
        .contains("mset (1)", "--force");
    assertThat(operator.response("split?group=data-0&slot=0", "")).contains("does not divide");
    assertThat(operator.response("split?group=meta&slot=5", "")).contains("no data group");
    String item = "{\"item\":{\"key\":[%d,%d],\"val\":[\"%s\",\"%s\"]}}";
    String low = item.formatted(0, 512, host(cluster, 0), host(cluster, 1));
    String high = item.formatted(512, 1024, host(cluster, 2), host(cluster, 3));
    assertThat(
            operator.response("table/apply?force=true", "{\"table\":[" + low + "," + high + "]}"))
        .contains("400 invalid-table", "mset (1)");
  }

  private static void cancelsASplitThatWaitsForAVoter(Cluster cluster) throws Exception {
    PlacementAdmin operator = new PlacementAdmin(cluster);
    String voter = PlacementAdmin.voters(operator.groups().get("data-0")).get(2);
    cluster.stop(cluster.indexOf(voter));
    assertThat(admin(cluster, "grow").err()).contains("node " + voter + " is not up");
    Await.until(
        "the voter is missed",
        Cluster.READY_LIMIT,
        () -> operator.groups().get("data-0").getJSONArray("down").contains(voter),
        cluster::logs);
    operator.change("split?group=data-0&slot=9&force=true");
    assertThat(admin(cluster, "status").out()).contains("blocked: node " + voter);
    assertThat(admin(cluster, "grow --cancel").out()).contains("0..512", "no splits or moves");
  }

  /** A running node may be too busy for the survey. That refusal changes nothing. */
  private static CliRun admin(Cluster cluster, String words) {
    boolean allRun = IntStream.range(0, cluster.size()).allMatch(cluster::responding);
    AtomicReference<CliRun> run = new AtomicReference<>();
    Await.until(
        "all nodes respond to " + words,
        Cluster.READY_LIMIT,
        () -> {
          run.set(adminOnce(cluster, words));
          return !allRun || run.get().exitCode() == 0 || !run.get().err().contains("is not up");
        },
        cluster::logs);
    return run.get();
  }

  private static CliRun adminOnce(Cluster cluster, String words) {
    String endpoints =
        IntStream.range(0, cluster.size())
            .filter(cluster::responding)
            .mapToObj(node -> host(cluster, node))
            .collect(Collectors.joining(","));
    return CliRun.of(("admin " + words + " -e " + endpoints).split(" "));
  }

  private static String host(Cluster cluster, int node) {
    return cluster.node(node).http().getHostString() + ":" + cluster.node(node).http().getPort();
  }
}
