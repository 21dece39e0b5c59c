package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.it.Cluster;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.OnSharedCluster;
import io.raftwood.it.PlainHttp;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Range deletions and expiries through real groups, in database 0 and in another. */
@OnSharedCluster
@Tag("cluster")
class RecordVerbsTest {
  private final Cluster cluster;

  RecordVerbsTest(Cluster cluster) {
    this.cluster = cluster;
  }

  private HttpReply post(String target, String body) throws IOException {
    return new PlainHttp(cluster).ask(0, "POST", target, "", body);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 12})
  void aDeletionStaysInItsDatabaseAndIsWatched(int database) throws IOException {
    String db = "/db/" + database;
    String elsewhere = "/db/" + (12 - database);
    post(elsewhere + "/hset?tb=verbs&key=a", "1");
    String lines =
        """
        {"call":"hset","tb":"verbs","key":"a","val":1}
        {"call":"hset","tb":"verbs","key":"b","val":2}
        {"call":"hexpire","tb":"verbs","key":"b","expires-in":600}
        """;
    assertThat(post(db + "/batch", lines).text()).doesNotContain("error");
    assertThat(post(db + "/hget?tb=verbs&key=b", "").header("Ttl")).isPresent();
    cluster.awaitEqualReplicas();
    String cursor =
        JSON.parseObject(post(db + "/watch?tb=verbs&wait=0s", "").text()).getString("cursor");

    assertThat(post(db + "/delrange?tb=verbs", "").text())
        .isEqualTo("{\"deleted\":2,\"cursor\":null}");

    cluster.awaitEqualReplicas();
    assertThat(
            JSON.parseObject(post(db + "/watch?tb=verbs&wait=30s&from=" + cursor, "").text())
                .getJSONArray("changes"))
        .hasSize(2)
        .allMatch(change -> change.toString().contains("\"del\""));
    assertThat(post(elsewhere + "/hdel?tb=verbs&key=a", "").status()).isEqualTo(200);
    assertThat(new CommandsHere(cluster).run("kv stat verbs --db " + database).exitCode())
        .isEqualTo(7);
  }

  @Test
  void aBatchRewritesMoreThanOneLogEntryMay() throws IOException {
    String value = "v".repeat(1 << 20);
    post("/db/12/put?key=verbs", value);
    String expire = "{\"call\":\"expire\",\"key\":\"verbs\",\"expires-in\":600}\n";
    String other = "{\"call\":\"persist\",\"key\":\"verbs:none\"}";
    assertThat(post("/db/12/batch", expire.repeat(34) + other).text())
        .contains("not-found")
        .doesNotContain("overloaded");
    assertThat(post("/db/12/get?key=verbs", "").text()).isEqualTo(value);
    assertThat(post("/db/12/del?key=verbs", "").header("Version")).contains("35");
  }

  @Test
  void aTransactionRefusesARangeOfSeveralGroups() throws IOException {
    HttpReply reply = post("/txn", "{\"call\":\"delrange\",\"tb\":\"verbs\"}");
    assertThat(reply.header("Error")).contains("not-atomic:line 1: the range is not in one group");
  }

  @Test
  void aTransactionEmptiesATableOfAPinnedDatabase() throws IOException {
    String lines =
        """
        {"call":"zadd","tb":"verbs:z","key":"a","score":1}
        {"call":"zrank","tb":"verbs:z","key":"a"}
        {"call":"delrange","tb":"verbs:z"}
        """;
    assertThat(post("/db/12/txn", lines).text()).contains("deleted").doesNotContain("error");
    assertThat(post("/db/12/zscore?tb=verbs:z&key=a", "").header("Error")).contains("not-found");
  }
}
