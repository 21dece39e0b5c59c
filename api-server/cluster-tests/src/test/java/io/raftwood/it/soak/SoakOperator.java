package io.raftwood.it.soak;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.ReplicaCheck;
import io.raftwood.it.backup.PointInTimeIT;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** What an operator does to the cluster of a soak test. */
final class SoakOperator {
  private static final int VOTERS = 3;

  private final SoakCluster cluster;
  private final ProcessCluster nodes;
  private final SoakJournal journal;
  private final SoakFaults faults;
  private final Path directory;
  private final long seed;

  SoakOperator(SoakCluster cluster, SoakJournal journal, Path directory, long seed) {
    this.cluster = cluster;
    this.nodes = cluster.nodes;
    this.journal = journal;
    this.faults = new SoakFaults(cluster, journal);
    this.directory = directory;
    this.seed = seed;
  }

  void setUp() throws Exception {
    addPassword("add " + SoakCluster.USER, SoakCluster.USER, SoakCluster.FIRST_PASSWORD);
    addPassword(
        "add " + SoakJobs.USER + " --databases " + SoakPlan.JOB_DATABASE,
        SoakJobs.USER,
        SoakCluster.FIRST_PASSWORD);
    addPassword("add " + SoakClusterKeys.USER, SoakClusterKeys.USER, SoakCluster.FIRST_PASSWORD);
    insist("admin databases pin " + SoakPlan.JOB_DATABASE + " --group data-1");
    insist("admin leader transfer data-0 " + nodes.node(SoakCluster.SURVIVOR).name());
    insist("admin leader transfer data-1 " + nodes.node(SoakCluster.LEADER).name());
  }

  void upgrade(SoakLoads loads) throws Exception {
    for (int node = SoakCluster.FOUNDERS - 1; node >= 0; node--) {
      journal.attempt("upgrade", loads::awaitProgress);
      upgrade(node);
    }
    insist("admin level raise");
    addNode();
    insist("admin healing on --after " + SoakFaults.HEALING_DELAY.toSeconds() + "s");
    insist(
        "admin databases limit %d %dB --policy allkeys-lru"
            .formatted(SoakPlan.CACHE_DATABASE, SoakCache.LIMIT_BYTES));
    journal.attempt("replicas", this::compareReplicas);
  }

  private void addNode() throws Exception {
    NodeFiles added = nodes.node(SoakCluster.FOUNDERS);
    insist(
        "admin nodes add %1$s --http %2$s:%3$d --raft %2$s:%4$d"
            .formatted(added.name(), SoakCluster.HOST, added.httpPort(), added.raftPort()));
    faults.start(SoakCluster.FOUNDERS);
    cluster.members = SoakCluster.NODES;
    faults.awaitStatus("One zone may fail.");
    journal.say(added.name() + " has joined, and one zone may fail");
  }

  private void upgrade(int node) throws Exception {
    journal.attempt("upgrade", () -> nodes.stop(node));
    // As a service manager would, if it still runs.
    nodes.kill(node);
    faults.start(node);
    journal.say(nodes.node(node).name() + " is upgraded");
  }

  /** The chores, and the faults. A step that fails does not keep the others from running. */
  void round(int number) {
    journal.attempt("restart", this::restartExitedNodes);
    journal.attempt("rotation", () -> beginRotation("secret-" + number));
    journal.attempt("flush", () -> journal.say(journal.retry(this::flushAndUndo)));
    journal.attempt("fault", () -> faults.strike(number % SoakFaults.KINDS));
    journal.attempt("replicas", this::compareReplicas);
    journal.attempt("rotation", () -> insist("user drop-old-password " + SoakCluster.USER));
  }

  void restartExitedNodes() throws Exception {
    for (int node = 0; node < cluster.members; node++) {
      if (!nodes.running(node)) {
        journal.find(nodes.node(node).name(), "exited with " + nodes.process(node).exitCode());
        faults.start(node);
      }
    }
  }

  private void beginRotation(String password) throws Exception {
    addPassword("passwd " + SoakCluster.USER + " --keep-old", SoakCluster.USER, password);
    cluster.password = password;
  }

  /** The command is refused after one with an unknown outcome has worked, so the login decides. */
  private void addPassword(String command, String user, String password) throws Exception {
    journal.retry(() -> {
      CommandsHere.Ending ending = cluster.commands().run("user " + command, password);
      if (ending.exitCode() != 0) {
        journal.say("user " + command + ": " + ending.err().strip());
        cluster.ask(SoakCluster.SURVIVOR, "GET", "/whoami", user + ":" + password);
      }
      return ending;
    });
    for (int node : IntStream.range(0, cluster.members).toArray()) {
      journal.retry(() -> cluster.ask(node, "GET", "/whoami", user + ":" + password));
    }
  }

  /**
   * Takes a backup, flushes a database, and brings it back from history instead, beside workers.
   */
  private String flushAndUndo() throws IOException, InterruptedException {
    Path before = directory.resolve("before.backup");
    Path replayed = directory.resolve("replayed.backup");
    SoakClient client = new SoakClient(cluster, SoakPlan.FLUSHED_DATABASE);
    try (SoakRegisters keys =
            new SoakRegisters.RedisKeys(client, SoakPlan.CATALOG_KEYS / 50, seed);
        SoakBacklog backlog = new SoakBacklog(cluster)) {
      client.ask("FLUSHDB");
      keys.fill();
      backlog.fill(client);
      run("backup save " + before);
      client.ask("FLUSHDB");
      assertThat(client.number("DBSIZE")).as("keys after a flush").isZero();
      JSONObject manifest = JSON.parseObject(run("backup inspect " + before));
      run("backup save " + replayed + " --at " + PointInTimeIT.positions(manifest));
      assertThat(PointInTimeIT.parts(JSON.parseObject(run("backup inspect " + replayed))))
          .isEqualTo(PointInTimeIT.parts(manifest));
      backlog.startWorkers();
      run("import " + replayed + " --from-database " + SoakPlan.FLUSHED_DATABASE);
      return "history equals a backup of %d MiB, and undoes a flush: %s; %s"
          .formatted(Files.size(before) >> 20, backlog.verify(), keys.verify());
    } finally {
      for (Path file : List.of(before, replayed, Path.of(replayed + ".imported"))) {
        Files.deleteIfExists(file);
      }
    }
  }

  void compareReplicas() throws Exception {
    journal.say("replicas are equal: " + journal.retry(this::equalRows));
  }

  /** A replica that does not answer is asked again. One that differs is not. */
  private List<String> equalRows() throws IOException {
    List<String> rows = new ArrayList<>();
    for (ReplicaCheck check :
        ReplicaCheck.parse(
            cluster.ask(SoakCluster.SURVIVOR, "POST", "/admin/check", SoakCluster.ADMIN))) {
      int replicas = check.group().equals("meta") ? cluster.members : VOTERS;
      if (check.hashes().size() != replicas) {
        throw new IOException(check.text());
      }
      assertThat(check.equalOn(replicas)).as(check.text()).isTrue();
      rows.add(check.group() + " " + check.hashes().get(0).rows() + " rows");
    }
    assertThat(rows).hasSizeGreaterThan(nodes.spec().dataGroups());
    return rows;
  }

  private void insist(String line) throws Exception {
    journal.retry(() -> run(line));
  }

  private String run(String line) throws IOException {
    CommandsHere.Ending ending = cluster.commands().run(line);
    if (ending.exitCode() != 0) {
      throw new IOException(line + ": " + ending.err());
    }
    return ending.out();
  }
}
