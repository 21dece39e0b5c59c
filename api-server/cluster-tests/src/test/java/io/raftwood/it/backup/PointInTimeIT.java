package io.raftwood.it.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.FormerBuild;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import io.raftwood.level.FeatureLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * At the positions of backups that were taken under writes and faults, history gives their bytes.
 */
@Tag("release")
public class PointInTimeIT {
  private static final int BACKUPS = TestSettings.number("history-backups", 4);
  private static final int PHASES = 4;
  private static final ClusterSpec SPEC =
      ClusterSpec.threeNodes()
          .with("dt.autocreate", "true")
          .with("raft.snapshot-interval", "2s")
          .with("raft.snapshot-log-margin", "0");

  @TempDir Path directory;
  private final List<JSONObject> taken = new ArrayList<>();
  private CommandsHere commands;
  private int files;

  @Test
  void twoGroupsAreReplayedAfterAKilledLeaderAndAReplacedNode() throws Exception {
    try (ProcessCluster cluster =
        ProcessCluster.start(SPEC.withDataGroups(2).with("history.retention", "1h"), directory)) {
      commands = new CommandsHere(cluster);
      compareUnderFaults(cluster, () -> {});
      assertTimesAndPartialPositions(cluster);
      assertRefusals();
    }
  }

  @Test
  void aReplayCrossesTheRaiseOfTheFeatureLevel() throws Exception {
    Optional<List<String>> former = FormerBuild.previous().javaOptions(directory);
    assumeTrue(former.isPresent(), "needs a full clone");
    // No timed snapshot comes between the raise and the backups after it.
    ClusterSpec spec = SPEC.with("raft.snapshot-interval", "1h").with("node.warm-up", "0s");
    try (ProcessCluster cluster = ProcessCluster.start(spec, directory, former.get())) {
      commands = new CommandsHere(cluster);
      cluster.install(PackagedProgram.javaOptions());
      List<NodeFiles> nodes = IntStream.range(0, cluster.size()).mapToObj(cluster::node).toList();
      for (int node = 0; node < cluster.size(); node++) {
        cluster.stop(node);
        cluster.node(node).writeConfig(spec.with("history.retention", "1h"), nodes);
        cluster.start(node);
      }
      assertThat(level()).isEqualTo(FeatureLevel.OLDEST_SERVED);
      compareUnderFaults(cluster, () -> eventually("admin level raise"));
      assertThat(level()).isEqualTo(FeatureLevel.NEWEST);
    }
  }

  private int level() {
    return JSON.parseObject(eventually("admin level -o json")).getIntValue("level");
  }

  private void compareUnderFaults(ProcessCluster cluster, Runnable afterFirstPhase)
      throws Exception {
    try (MixedWrites writes = new MixedWrites(cluster)) {
      awaitOpenWindows(cluster);
      takeBackups(writes);
      afterFirstPhase.run();
      takeBackups(writes);
      int leader = cluster.awaitLeader("data-0");
      cluster.kill(leader);
      cluster.awaitLeader("data-0", leader);
      takeBackups(writes);
      // Two snapshots truncate the log that the killed node needs: its history gets a gap.
      for (int i = 0; i < 2; i++) {
        writes.awaitRound();
        commands.run("admin snapshot");
      }
      cluster.start(leader);
      int replaced = (leader + 1) % cluster.size();
      cluster.kill(replaced);
      cluster.wipe(replaced);
      cluster.start(replaced);
      awaitOpenWindows(cluster);
      takeBackups(writes);
      assertThat(windows())
          .anyMatch(row ->
              row.getString("node").equals(cluster.node(leader).name())
                  && !row.getString("to").equals("now"));
    }
    cluster.awaitSettled();
    assertThat(taken).map(PointInTimeIT::parts).doesNotHaveDuplicates();
    for (JSONObject backup : taken) {
      assertThat(parts(saveAt(positions(backup)))).as(positions(backup)).isEqualTo(parts(backup));
    }
    TestSettings.say("point-in-time", taken.size() + " backups are equal; " + windows());
  }

  private List<JSONObject> windows() {
    return eventually("backup history -o json").lines().map(JSON::parseObject).toList();
  }

  private void awaitOpenWindows(Cluster cluster) {
    int replicas = cluster.size() * cluster.spec().dataGroups();
    Await.until(
        "history on every replica",
        Cluster.READY_LIMIT,
        () ->
            windows().stream().filter(row -> row.getString("to").equals("now")).count() == replicas,
        cluster::logs);
  }

  private void takeBackups(MixedWrites writes) {
    for (int i = 0; i < BACKUPS / PHASES; i++) {
      writes.awaitRound();
      writes.awaitRound();
      Path file = newFile();
      eventually("backup save " + file);
      taken.add(manifest(file));
    }
  }

  /** For commands that an election may interrupt. */
  private String eventually(String line) {
    AtomicReference<CommandsHere.Ending> last = new AtomicReference<>();
    Await.until(
        line,
        Cluster.READY_LIMIT,
        () -> {
          last.set(commands.run(line));
          return last.get().exitCode() == 0;
        },
        last::toString);
    return last.get().out();
  }

  private void assertTimesAndPartialPositions(Cluster cluster) throws IOException {
    JSONObject named = views(taken.getLast()).get("data-1");
    long time = named.getLongValue("clockMillis");
    Map<String, JSONObject> partial = views(saveAt("data-1=" + named.get("index")));
    assertThat(partial.get("data-1").get("index")).isEqualTo(named.get("index"));

    Map<String, JSONObject> timed = views(saveAt(Instant.ofEpochMilli(time).toString()));
    assertThat(timed.get("data-1").getLongValue("clockMillis")).isEqualTo(time);
    assertThat(timed.get("data-0").getLongValue("clockMillis")).isLessThanOrEqualTo(time);
    assertThat(timed.get("data-0").get("index")).isEqualTo(partial.get("data-0").get("index"));
    assertThat(new PlainHttp(cluster).ask(0, "GET", "/metrics", "", "").text())
        .contains("raftwood_history_reach_seconds{group=\"data-1\"}", "raftwood_history_bytes");
  }

  private void assertRefusals() {
    Path file = newFile();
    for (String outside : List.of("2h", "2999-01-01T00:00Z", "data-0=0", "data-0=999999999")) {
      CommandsHere.Ending refused = commands.run("backup save " + file + " --at " + outside);
      assertThat(refused.exitCode()).as(refused.err()).isEqualTo(ExitCode.FAILED);
      assertThat(refused.err()).contains("reaches from ", " to now");
    }
    assertThat(commands.run("backup save " + file + " --at meta=1").err())
        .contains("data-0, data-1");
    assertThat(file).doesNotExist();
    assertThat(commands.run("admin grow --groups 3 --force --dry-run").err())
        .contains("ends the history");
  }

  private Path newFile() {
    return directory.resolve(files++ + ".backup");
  }

  private JSONObject saveAt(String moment) {
    Path file = newFile();
    CommandsHere.Ending saved = commands.run("backup save " + file + " --at " + moment);
    assertThat(saved.ok()).contains("positions: " + positions(manifest(file)));
    assertThat(saved.err()).as("no node fails to replay what it lists").doesNotContain(" on n");
    return manifest(file);
  }

  private JSONObject manifest(Path file) {
    return JSON.parseObject(commands.run("backup inspect " + file).ok());
  }

  /** They have the SHA-256 of each group's records and trees. */
  public static String parts(JSONObject manifest) {
    return manifest.getJSONArray("parts").toString();
  }

  private static Map<String, JSONObject> views(JSONObject manifest) {
    Map<String, JSONObject> views = new TreeMap<>();
    manifest
        .getList("groups", JSONObject.class)
        .forEach(view -> views.put(view.getString("group"), view));
    return views;
  }

  public static String positions(JSONObject manifest) {
    return views(manifest).values().stream()
        .map(view -> view.get("group") + "=" + view.get("index"))
        .collect(Collectors.joining(","));
  }
}
