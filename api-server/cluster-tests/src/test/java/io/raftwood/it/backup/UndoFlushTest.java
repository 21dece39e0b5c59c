package io.raftwood.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.Splits;
import java.io.IOException;
import java.nio.file.Path;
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

  private String lastFlush() {
    List<String> lines =
        cluster.node(0).logLines().stream()
            .filter(line -> line.contains("AuditLog: action=flush"))
            .toList();
    return lines.getLast();
  }

  private String post(String target, String body) throws IOException {
    return new PlainHttp(cluster).ask(node, "POST", target, "", body).text().strip();
  }
}
