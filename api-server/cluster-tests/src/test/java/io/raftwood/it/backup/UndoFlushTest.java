package io.raftwood.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.Splits;
import io.raftwood.it.workload.CacheWrites;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The positions in the audit log's line bring back what a flush has deleted, and nothing later. */
@Tag("cluster")
@Tag("long")
class UndoFlushTest {
  private static final int KEYS = 50;
  private static final String SCRIPT = "EVAL \"return redis.call('flushdb')\" 0";
  private static final String MULTI = "MULTI\nFLUSHDB\nEXEC";

  @TempDir Path directory;

  private EmbeddedCluster cluster;
  private CommandsHere commands;
  private int node;

  @Test
  void everyAcknowledgedWriteComesBack() throws Exception {
    ClusterSpec spec =
        ClusterSpec.threeNodes()
            .withDataGroups(2)
            .with("history.retention", "1h")
            .with("log.level", "error");
    try (EmbeddedCluster started = EmbeddedCluster.start(spec, directory)) {
      cluster = started;
      commands = new CommandsHere(cluster);
      new Splits(cluster).spread(3);
      commands.run("admin databases pin 4 --group data-1").ok();
      Await.until(
          "history on every replica",
          Cluster.READY_LIMIT,
          () ->
              commands
                      .run("backup history -o json")
                      .out()
                      .lines()
                      .filter(row -> row.contains("\"now\""))
                      .count()
                  == 6,
          cluster::logs);
      node = (cluster.awaitLeader("data-1") + 1) % cluster.size();

      assertThat(flushAndUndo(3, "a", "FLUSHDB")).matches("data-0=[0-9]+,data-1=[0-9]+");
      assertThat(flushAndUndo(4, "b", MULTI)).matches("data-1=[0-9]+");
      // These writes share the script's log entry.
      assertThat(flushAndUndo(4, "c", SCRIPT + "\nSET later v\nSET later w"))
          .matches("data-1=[0-9]+");

      dropAndUndo();
      flushWhole();

      post("/put?key=marked", "v");
      assertThat(post("/redis", "FLUSHDB")).contains("HTTP clients");
      assertThat(lastFlush()).contains("databases=0 command=flushdb outcome=refused");
    }
  }

  /** Returns the positions. */
  private String flushAndUndo(int database, String prefix, String flush) throws IOException {
    String redis = "/redis?db=" + database;
    post(redis, "FLUSHDB");
    post(
        redis,
        IntStream.range(0, KEYS)
            .mapToObj(i -> "SET " + prefix + i + " v")
            .collect(Collectors.joining("\n")));
    assertThat(post(redis, flush + "\nSET later v\nDBSIZE")).endsWith(":1");
    String line = lastFlush();
    assertThat(line).contains("databases=" + database, "outcome=ok", "address=127.");
    String positions = line.replaceFirst(".* before=", "");

    Path file = directory.resolve(prefix + ".backup");
    commands.run("backup save " + file + " --at " + positions).ok();
    post(redis, "DEL later");
    commands.run("import " + file + " --from-database " + database).ok();
    assertThat(post(redis, "EXISTS later\nEXISTS " + prefix + (KEYS - 1) + "\nDBSIZE"))
        .isEqualTo(":0\r\n:1\r\n:" + KEYS);
    return positions;
  }

  /** The second batch is a retry, and its line must lead to the same moment. */
  private void dropAndUndo() throws IOException {
    post("/batch", "{\"call\":\"dt/create\",\"tree_id\":\"t\"}");
    post("/batch", "{\"call\":\"dt/insert\",\"tree_id\":\"t\",\"key\":\"k\",\"value\":\"paid\"}");
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(keyed("/batch", "{\"call\":\"dt/drop\",\"tree_id\":\"t\"}").text())
          .contains("dropped");
    }
    String line = lastLine("dt/drop");
    assertThat(line).contains("database=0 tree=t outcome=ok", "address=127.");
    Path file = directory.resolve("tree.backup");
    commands.run("backup save " + file + " --at " + line.replaceFirst(".* before=", "")).ok();
    commands.run("import " + file + " --tree t").ok();
    assertThat(post("/batch", "{\"call\":\"dt/get\",\"tree_id\":\"t\",\"key\":\"k\"}"))
        .contains("paid");
  }

  /** A retry spares what was written after the first request, also in the cache. */
  private void flushWhole() throws IOException {
    List<String> writes = List.of("/db/3/hset?tb=h&key=f", "/db/3/cache/put?key=c");
    List<String> reads = List.of("/db/3/hget?tb=h&key=f", "/db/3/cache/get?key=c");
    new CacheWrites(cluster).awaitWhole();
    for (String left : List.of("", "v")) {
      for (String write : writes) {
        assertThat(new PlainHttp(cluster).status(node, "POST", write, "", "v")).isEqualTo(200);
      }
      assertThat(keyed("/db/3/flush", "").status()).isEqualTo(200);
      for (String read : reads) {
        assertThat(post(read, "")).as(read).isEqualTo(left);
      }
    }
    assertThat(lastFlush())
        .matches(".*/db/3/flush outcome=ok .* before=data-0=[0-9]+,data-1=[0-9]+");

    assertThat(commands.run("admin databases flush 3", "no\n").exitCode()).isOne();
    assertThat(post(reads.getFirst(), "")).isEqualTo("v");
    assertThat(commands.run("admin databases flush 3", "yes\n").ok()).contains("is empty");
    for (String read : reads) {
      assertThat(post(read, "")).as(read).isEmpty();
    }

    Path file = directory.resolve("whole.backup");
    commands
        .run("backup save " + file + " --at " + lastFlush().replaceFirst(".* before=", ""))
        .ok();
    commands.run("import " + file + " --database 3").ok();
    assertThat(post(reads.getFirst(), "")).isEqualTo("v");
  }

  private HttpReply keyed(String target, String body) throws IOException {
    List<HttpReply.Header> key = List.of(new HttpReply.Header("Idempotency-Key", "once"));
    try (HustdbClient client = cluster.client(node, Duration.ofSeconds(30))) {
      return client.request("POST", target, key, body.getBytes(StandardCharsets.UTF_8));
    }
  }

  private String lastFlush() {
    return lastLine("flush");
  }

  private String lastLine(String action) {
    List<String> lines =
        cluster.node(0).logLines().stream()
            .filter(line -> line.contains("AuditLog: action=" + action))
            .toList();
    return lines.getLast();
  }

  private String post(String target, String body) throws IOException {
    return new PlainHttp(cluster).ask(node, "POST", target, "", body).text().strip();
  }
}
