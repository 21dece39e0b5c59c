package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.torture.machine.FakeClocks;
import io.raftwood.cli.CliRun;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.ProcessCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose wall clock (Debian's {@code faketime}) jumps forward or back while it is off. */
class OutageIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path directory;

  private Cluster cluster;

  @Test
  void aShortOutageIsSteppedOverAndALongOneWaitsForTheOperator() throws Exception {
    Optional<FakeClocks> clocks = FakeClocks.find();
    assumeTrue(clocks.isPresent(), "needs libfaketime");
    FakeClocks.set(clockFile(), 0);
    ClusterSpec spec =
        ClusterSpec.calm().withNodes(1).withEnvironment(0, clocks.get().ofWall(clockFile()));
    try (ProcessCluster started = ProcessCluster.start(spec, directory)) {
      cluster = started;
      write("hour", Duration.ofHours(1));
      write("day", Duration.ofDays(1));

      restartAfter(started, Duration.ofHours(2));
      assertExists("hour", 404);
      assertExists("day", 200);
      assertThat(get("/readyz?verbose")).doesNotContain("time:");

      restartAfter(started, Duration.ofDays(40));
      assertExists("day", 200);
      assertThat(get("/readyz?verbose")).contains("[!]time:data-0 ", "[!]time:cache-");
      assertThat(JSON.parseArray(get("/admin/time")).toList(JSONObject.class))
          .filteredOn(group -> !group.getString("group").equals("meta"))
          .allSatisfy(group ->
              assertThat(Duration.ofMillis(group.getLongValue("lagMillis")).toDays())
                  .isEqualTo(39));

      String endpoint = "127.0.0.1:" + cluster.node(0).http().getPort();
      CliRun step =
          CliRun.withInput(
              "yes\n".getBytes(StandardCharsets.UTF_8), "admin", "time", "step", "-e", endpoint);
      assertThat(step.exitCode()).as(step.err()).isZero();
      assertThat(step.err()).contains("\n2 records will expire");
      assertExists("day", 404);
      assertThat(get("/readyz?verbose")).doesNotContain("time:");
    }
  }

  @Test
  void aLeadRaisesTheAlarmAndARestoreCanLeaveItBehind() throws Exception {
    Optional<FakeClocks> clocks = FakeClocks.find();
    assumeTrue(clocks.isPresent(), "needs libfaketime");
    FakeClocks.set(clockFile(), Duration.ofHours(8).toSeconds());
    ClusterSpec one = ClusterSpec.calm().withNodes(1);
    Path backup = directory.resolve("backup");
    try (ProcessCluster ahead =
        ProcessCluster.start(one.withEnvironment(0, clocks.get().ofWall(clockFile())), directory)) {
      cluster = ahead;
      restartAfter(ahead, Duration.ZERO);
      CommandsHere commands = new CommandsHere(ahead);
      redis("SET lock x EX 5400");

      assertThat(get("/readyz?verbose")).containsPattern("time:data-0 at least 28\\d{3} s ahead");
      assertThat(get("/metrics")).containsPattern("time_lead_seconds.group=.data-0.. 28\\d{3}");
      assertThat(commands.run("admin time").ok()).containsPattern("data-0 +0 +0s +[78]h");
      commands.run("backup save " + backup).ok();
    }

    try (Cluster plain = EmbeddedCluster.start(one, directory.resolve("plain"))) {
      CommandsHere.Ending restore = new CommandsHere(plain).run("backup restore " + backup);
      assertThat(restore.ok()).contains("1 written");
      assertThat(restore.err()).contains("s ahead", "--drop-lead");
    }

    try (Cluster mended = EmbeddedCluster.start(one, directory.resolve("mended"))) {
      cluster = mended;
      CommandsHere commands = new CommandsHere(mended);
      assertThat(commands.run("backup restore --drop-lead " + backup).ok())
          .contains("data-0: dropped a lead of 28", "1 written");
      redis("SET session x EXAT " + (Instant.now().getEpochSecond() + 5400));

      for (String key : new String[] {"lock", "session"}) {
        String ttl = redis("TTL " + key).replaceAll("[^-0-9]", "");
        assertThat(Duration.ofSeconds(Long.parseLong(ttl)).toHours()).as(key).isEqualTo(1);
      }
      assertThat(get("/readyz?verbose")).doesNotContain("time:");
    }
  }

  private Path clockFile() {
    return directory.resolve("clock");
  }

  private void restartAfter(ProcessCluster node, Duration sinceStart) throws Exception {
    node.kill(0);
    FakeClocks.set(clockFile(), sinceStart.toSeconds());
    node.start(0);
  }

  private void write(String key, Duration lifetime) throws IOException {
    for (String path : new String[] {"/put", "/cache/put"}) {
      String target = path + "?key=" + key + "&ttl=" + lifetime.toSeconds();
      assertThat(ask("POST", target, new byte[] {1}).status()).as(target).isEqualTo(200);
    }
  }

  private void assertExists(String key, int status) throws IOException {
    for (String path : new String[] {"/get", "/cache/get"}) {
      String target = path + "?consistency=linearizable&key=" + key;
      assertThat(ask("GET", target, new byte[0]).status()).as(target).isEqualTo(status);
    }
  }

  private String redis(String command) throws IOException {
    HttpReply reply = ask("POST", "/redis", command.getBytes(StandardCharsets.UTF_8));
    assertThat(reply.status()).as(reply.text()).isEqualTo(200);
    return reply.text();
  }

  private String get(String target) throws IOException {
    return ask("GET", target, new byte[0]).text();
  }

  private HttpReply ask(String method, String target, byte[] body) throws IOException {
    try (HustdbClient client = cluster.client(0, PATIENCE)) {
      return client.request(method, target, body);
    }
  }
}
