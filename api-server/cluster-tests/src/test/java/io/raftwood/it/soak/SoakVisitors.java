package io.raftwood.it.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Clients that connect, count their visit, and vanish while the node holds something for them. */
final class SoakVisitors implements SoakLoad {
  private static final List<String> LAST_WORDS =
      List.of(
          "SUBSCRIBE news.#\r\nPSUBSCRIBE news.#.*\r\n",
          "PSUBSCRIBE __keyevent@" + SoakPlan.SESSION_DATABASE + "__:*\r\n",
          "HELLO 3\r\nCLIENT TRACKING ON\r\nGET visits\r\nGET profile:#\r\n",
          "BLPOP inbox:# 0\r\n",
          "XREAD BLOCK 0 STREAMS events:# $\r\n",
          "WATCH cart:#\r\nMULTI\r\nSET cart:# never\r\n",
          "*3\r\n$3\r\nSET\r\n$6\r\nupload\r\n$100000\r\nunfinished");

  private static final int VISITS_PER_WATCH = 4;
  private static final int PRESENT_MAX = 4;

  private final SoakCluster cluster;
  private final Deque<Closeable> present = new ArrayDeque<>();
  private int visits;
  private long sent;
  private long acknowledged;

  SoakVisitors(SoakCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void step() throws IOException {
    leaveUntil(PRESENT_MAX);
    int node = ++visits % cluster.members;
    if (visits % VISITS_PER_WATCH == 0) {
      present.add(cluster.stream(node, "/watch?from=start&prefix=visitor:" + visits));
      return;
    }
    SoakClient client = new SoakClient(cluster, SoakPlan.VISITOR_DATABASE, node);
    present.add(client);
    RespClient connection = client.connection();
    sent++;
    long count = client.number("INCR", "visits");
    acknowledged++;
    assertThat(count).isBetween(acknowledged, sent);
    connection.send(LAST_WORDS.get(visits % LAST_WORDS.size()).replace("#", "" + visits));
  }

  @Override
  public String verify() throws IOException {
    try (SoakClient client = new SoakClient(cluster, SoakPlan.VISITOR_DATABASE)) {
      long count = client.number("INCRBY", "visits", "0");
      assertThat(count).isBetween(acknowledged, sent);
      assertThat(client.number("DBSIZE")).as("keys after unfinished writes").isOne();
      return "%d counted, %d acknowledged, %d sent".formatted(count, acknowledged, sent);
    }
  }

  private void leaveUntil(int left) throws IOException {
    while (present.size() > left) {
      present.remove().close();
    }
  }

  @Override
  public void close() throws IOException {
    leaveUntil(0);
  }
}
