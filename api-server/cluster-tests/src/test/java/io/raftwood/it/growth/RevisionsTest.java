package io.raftwood.it.growth;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.Splits;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The revisions of a name only rise, whichever group or cluster has it next. */
@Tag("cluster")
@Tag("long")
class RevisionsTest {
  @TempDir Path directory;
  private Cluster cluster;
  private int redisPort;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void conditionalWritesAgreeWithAModelAcrossExpiriesAndASplit() throws IOException {
    start(1);
    try (ConditionalWriteModel model =
        new ConditionalWriteModel(cluster, TestSettings.seed("conditional-writes"))) {
      model.run(300);
      model.expireSome();
      new Splits(cluster).begin(512);
      model.run(300);
      new Splits(cluster).await(512);
      model.expireSome();
      model.run(300);
    }
  }

  /** The name {zz}1 is in data-0, and its tag in data-1. */
  @Test
  void aDeletedNameMovesToAGroupThatHasHadFewerWrites() throws IOException {
    start(2);
    String key = "key=%7Bzz%7D1";
    long tagged = afterManyWrites("", key);
    run("admin hash-tags off --force");
    assertThat(write("", key)).as("after a change of the tags").isGreaterThan(tagged);
    ask("/del?" + key, "");

    run("admin databases pin 3 --slot 600");
    long pinned = afterManyWrites("/db/3", key);
    long tree = treeNumber();
    ask("/db/3/dt/drop", "tree_id=t");
    run("admin databases pin 3 --slot 1");
    assertThat(treeNumber()).isGreaterThan(tree);
    assertThat(write("/db/3", key)).as("after a change of the pin").isGreaterThan(pinned);
  }

  @Test
  void everyWriteOfARedisClientOrAnImportRaisesTheRevision() throws IOException {
    start(1);
    try (RespClient redis = new RespClient(redisPort)) {
      redis.ask("MSET", "renamed", "1", "copied", "1");
      long last = write("", "key=k");
      for (String command :
          List.of(
              "SET k 1",
              "SET k 1",
              "APPEND k 2",
              "INCR k",
              "SETRANGE k 0 7",
              "SETBIT k 7 0",
              "EXPIRE k 900",
              "PERSIST k",
              "GETEX k EX 900",
              "GETEX k PERSIST",
              "GETSET k 2",
              "RENAME renamed k",
              "COPY copied k REPLACE",
              "BITOP NOT k copied",
              "BITFIELD k SET u8 0 1",
              "EVAL redis.call('pexpire','k',900000) 0")) {
        assertThat(redis.ask(command.split(" "))).doesNotStartWith("-");
        assertThat(revision("", "key=k")).as(command).isGreaterThan(last);
        last = revision("", "key=k");
      }
      String line = "{'kind':'key','key':'k','revision':1,'value':'v'}".replace('\'', '"');
      new CommandsHere(cluster).run("import - --overwrite", line).ok();
      assertThat(revision("", "key=k")).isGreaterThan(last);
    }
  }

  @Test
  void aNewClusterGoesOnBeyondWhatTheBackupLacks() throws IOException {
    Path backup = directory.resolve("all.backup");
    start(1);
    long saved = write("/db/3", "key=k");
    run("backup save " + backup);
    long lost = afterManyWrites("/db/3", "key=k");
    run("import " + backup + " --database 3");
    assertThat(revision("/db/3", "key=k"))
        .as("in the same cluster")
        .isBetween(lost + 1, lost + 100);

    start(2);
    run("backup restore " + backup);
    assertThat(revision("/db/3", "key=k")).isEqualTo(saved);
    long restored = write("/db/3", "key=k");
    assertThat(restored).as("after a restore").isGreaterThan(lost).isLessThan(1L << 53);

    start(1);
    String cursor = watch("wait=0s").getString("cursor");
    run("import " + backup + " --database 3 --state " + directory.resolve("other.state"));
    assertThat(revision("/db/3", "key=k")).as("after a partial restore").isGreaterThan(restored);
    assertThat(watch("wait=30s&from=" + cursor).getJSONArray("changes")).hasSize(1);
    assertTreesAndObjectsWork();
  }

  /** Their numbers come from revisions, and pass through JSON in an export. */
  private void assertTreesAndObjectsWork() throws IOException {
    long tree = treeNumber();
    ask("/db/3/dt/insert", "tree_id=t&key=a&value=1");
    ask("/db/3/dt/casmetaprop", "prop_name=p&value=1&node_id=" + tree + ".1");
    try (RespClient redis = new RespClient(redisPort)) {
      assertThat(redis.ask("HSET", "h", "f", "v")).isEqualTo(":1\r\n");
    }
    String exported = run("export - --structure");
    Path again = directory.resolve("again.backup");
    run("backup save " + again);
    start(1);
    run("backup restore " + again);
    assertThat(run("export - --structure")).isEqualTo(exported).contains("\"" + tree + ".1\"");
  }

  private void start(int groups) throws IOException {
    if (cluster != null) {
      cluster.close();
    }
    redisPort = FreePorts.take(1).get(0);
    ClusterSpec spec = ClusterSpec.calm().withNodes(1).withDataGroups(groups);
    cluster =
        EmbeddedCluster.start(
            spec.with("redis.port", "" + redisPort), Files.createTempDirectory(directory, "node"));
  }

  /** Leaves the key deleted, and returns its last revision. */
  private long afterManyWrites(String database, String key) throws IOException {
    long last = 0;
    for (int i = 0; i < 50; i++) {
      last = write(database, key);
    }
    ask(database + "/del?" + key, "");
    return last;
  }

  private long write(String database, String key) throws IOException {
    ask(database + "/put?" + key, "v");
    return revision(database, key);
  }

  private long revision(String database, String key) throws IOException {
    return ConditionalWriteModel.revision(ask(database + "/exist?" + key, ""));
  }

  private long treeNumber() throws IOException {
    String root = JSON.parseObject(ask("/db/3/dt/create", "tree_id=t").text()).getString("data");
    return Long.parseLong(root.substring(0, root.indexOf('.')));
  }

  private JSONObject watch(String query) throws IOException {
    return JSON.parseObject(
        new PlainHttp(cluster).ask(0, "GET", "/db/3/watch?" + query, "", "").text());
  }

  private HttpReply ask(String target, String body) throws IOException {
    var form = List.of(new HttpReply.Header("Content-Type", "application/x-www-form-urlencoded"));
    try (HustdbClient client = cluster.client(0, Cluster.CHECK_TIMEOUT)) {
      HttpReply reply = client.request("POST", target, form, body.getBytes(StandardCharsets.UTF_8));
      assertThat(reply.header("Error")).as(target).isEmpty();
      return reply;
    }
  }

  private String run(String command) {
    return new CommandsHere(cluster).run(command).ok();
  }
}
