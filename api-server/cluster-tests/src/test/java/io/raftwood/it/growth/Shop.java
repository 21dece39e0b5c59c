package io.raftwood.it.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Cluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** A service whose transactions use a key, a hash and two trees of its database, without tags. */
final class Shop {
  private static final String SALE =
      """
      {'then':'put','key':'last','val':'%1$d'}
      {'then':'hincrby','tb':'stock','key':'sold','val':1}
      {'then':'dt/insert','tree_id':'orders','key':'%1$d','value':'pears'}
      {'then':'dt/insert','tree_id':'audit','key':'%1$d','value':'paid'}
      """;

  private final Cluster cluster;
  private final String base;
  private int sales;

  Shop(Cluster cluster, int database) throws IOException {
    this.cluster = cluster;
    this.base = "/db/" + database;
    post(
        "/batch?atomic=true",
        "{'call':'dt/create','tree_id':'orders'}\n{'call':'dt/create','tree_id':'audit'}");
  }

  void sell() throws IOException {
    sales++;
    post("/txn", SALE.formatted(sales));
  }

  /** Each sale has happened once, and in all four places. */
  void assertComplete() throws IOException {
    String conditions =
        """
        {'if':'get','key':'last','val':'%1$d'}
        {'if':'hget','tb':'stock','key':'sold','val':'%1$d'}
        {'then':'get','key':'last'}
        """;
    assertThat(post("/txn", conditions.formatted(sales))).contains("\"branch\":\"then\"");
    for (int sale = 1; sale <= sales; sale++) {
      String entries =
          """
          {'if':'dt/get','tree_id':'orders','key':'%1$d','val':'pears'}
          {'if':'dt/get','tree_id':'audit','key':'%1$d','val':'paid'}
          {'then':'get','key':'last'}
          """;
      assertThat(post("/txn", entries.formatted(sale))).contains("\"branch\":\"then\"");
    }
  }

  /** Asks the nodes in turn, and repeats a request that fails once. */
  private String post(String path, String lines) throws IOException {
    byte[] body = lines.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    var key = List.of(new HttpReply.Header("Idempotency-Key", UUID.randomUUID().toString()));
    try (HustdbClient client = cluster.client(sales % cluster.size(), Duration.ofSeconds(30))) {
      HttpReply reply = client.request("POST", base + path, key, body);
      if (reply.status() != 200) {
        reply = client.request("POST", base + path, key, body);
      }
      assertThat(reply.status()).as("%s", reply.header("Error")).isEqualTo(200);
      return reply.text();
    }
  }
}
