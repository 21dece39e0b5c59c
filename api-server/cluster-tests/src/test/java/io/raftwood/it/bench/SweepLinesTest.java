package io.raftwood.it.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bench.sweep.Line;
import io.raftwood.bench.sweep.Port;
import io.raftwood.bench.sweep.Side;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.OnSharedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.SharedCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lines of {@code bench sweep} work; what they measure is not judged. */
@Tag("cluster")
@OnSharedCluster
class SweepLinesTest {
  private static final int DATABASE = 14;
  private static final int SIZE = 100;

  @Test
  void noLineIsRefused(Cluster cluster) throws IOException {
    // Several lines need all their keys in one group.
    change(cluster, "pin");
    Side side = side(cluster);
    List<String> refused = new ArrayList<>();
    for (Line line : Line.all()) {
      try {
        run(side, line.with(List.of(Math.min(SIZE, line.sizes().getFirst())), 1));
      } catch (IOException e) {
        refused.add(line.name() + ": " + e.getMessage());
      }
    }
    RespClient.askOnce(SharedCluster.redisPort(cluster), "FUNCTION", "FLUSH");
    new PlainHttp(cluster).ask(0, "POST", "/db/" + DATABASE + "/flush", "", "");
    change(cluster, "unpin");

    assertThat(refused).isEmpty();
  }

  @Test
  void anErrorOrAMissingRecordFailsALine(Cluster cluster) {
    for (String form :
        List.of(
            "/get?key=absent",
            "/dt/get tree_id=absent&key=a",
            "/batch {\"call\":\"get\",\"key\":\"absent\"}",
            "/redis NOSUCH",
            "PING ; GET absent",
            "PING ; NOSUCH")) {
      Line line = new Line(form, List.of(SIZE), List.of(), 1, false, List.of(form));

      assertThatIOException()
          .as(form)
          .isThrownBy(() -> run(side(cluster), line))
          .withMessageMatching("(refused|Redis): .*");
    }
  }

  private static void change(Cluster cluster, String verb) throws IOException {
    PlainHttp http = new PlainHttp(cluster);
    String target = "/admin/databases/" + verb + "?force=true&database=" + DATABASE;
    assertThat(http.status(0, "POST", target, "", "")).isEqualTo(200);
    Await.until(
        target,
        Cluster.READY_LIMIT,
        () -> http.ask(0, "GET", "/admin/databases", "", "").text().contains("\"changing\":false"),
        cluster::logs);
  }

  private static void run(Side side, Line line) throws IOException {
    try (Side.Run run = side.prepare(line, line.sizes().getFirst()).orElseThrow()) {
      run.turn(Duration.ZERO);
    }
  }

  private static Side side(Cluster cluster) {
    InetSocketAddress http = cluster.node(0).http();
    InetSocketAddress redis =
        new InetSocketAddress(http.getAddress(), SharedCluster.redisPort(cluster));
    return new Side(
        "shared",
        List.of(Port.ofHttp(() -> http, DATABASE), Port.ofRedis(() -> redis, DATABASE)),
        List.of());
  }
}
