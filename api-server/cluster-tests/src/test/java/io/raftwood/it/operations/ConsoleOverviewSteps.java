package io.raftwood.it.operations;

import static io.raftwood.it.operations.ConsoleOnCluster.HERE;
import static io.raftwood.it.operations.ConsoleOnCluster.address;
import static io.raftwood.it.operations.ConsoleOnCluster.browser;
import static io.raftwood.it.operations.ConsoleOnCluster.cluster;
import static io.raftwood.it.operations.ConsoleOnCluster.open;
import static io.raftwood.it.operations.ConsoleOnCluster.post;
import static io.raftwood.it.operations.ConsoleOnCluster.redisPort;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.RespClient;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The steps of {@link ConsoleIT} on the screens of the overview, its charts and the requests. */
interface ConsoleOverviewSteps {
  @Test
  @Order(1)
  default void theFirstPageIsSmallAndSaysThatTheClusterIsHealthy() {
    browser.open(address() + "/console");
    browser.awaitText("Healthy: tolerates the loss of 1 node. Leader: n1");
    browser.await(legend("Data size") + ".match(/^n1 \\d.*n2 \\d.*n3 \\d/)");
    browser.awaitText("\tleader");
    String loaded = "performance.getEntries().filter(e => 'transferSize' in e)";
    assertThat(browser.await(loaded + ".map(e => e.name).join(' ')").split(" "))
        .allMatch(name -> name.startsWith(address() + "/"));
    int bytes =
        Integer.parseInt(browser.await(loaded + ".reduce((sum, e) => sum + e.transferSize, 0)"));
    TestSettings.say("console", "the first page has " + bytes + " bytes");
    assertThat(bytes).isLessThan(150_000);
  }

  @Test
  @Order(7)
  default void theChartsKeepADeadLeadersPastAndMarkTheElection() throws IOException {
    browser.open(address() + "/console");
    try (RespClient redis = new RespClient(redisPort)) {
      redis.ask("SET", "charted", "1");
      browser.await(legend("Connections") + ".startsWith('Redis 1')");
    }
    browser.await(legend("Data size") + ".match(/^n1 –n2 \\d.*n3 \\d/)");
    browser.await(chart("Data size") + ".querySelector('.line.series-0')");
    browser.await(chart("Latency") + ".textContent.includes('n1 was down')");
    browser.await(
        "[...%s.querySelectorAll('.election')].some(mark => /n[23] became leader of data-0/"
                .formatted(chart("Latency"))
            + ".test(mark.textContent))");
    browser.await("/^Keys[1-9]/.test(document.querySelector('.tiles').textContent)");
    // The sample with the connection may have been taken before the SET was counted.
    browser.await(legend("Connections") + ".startsWith('Redis 0')");
    JSONObject history =
        JSON.parseObject(
            new PlainHttp(cluster).ask(HERE, "GET", "/metrics/history", "", "").text());
    for (String series : List.of("httpPerSecond", "redisPerSecond", "p99Millis")) {
      assertThat(history.getList(series, Double.class)).anyMatch(one -> one != null && one > 0);
    }
  }

  @Test
  @Order(7)
  default void tablesAndChartsFitOnAPhone() {
    browser.width(390);
    try {
      for (String screen : List.of("Overview", "Nodes", "Requests", "Top")) {
        open(screen);
        browser.await(
            "document.title.startsWith('%s') && document.querySelector('.wide td')"
                .formatted(screen));
        assertThat(
                browser.await(
                    "String([...document.querySelectorAll('html, .scroll')]"
                        + ".filter(e => e.scrollWidth > e.clientWidth).length)"))
            .as(screen)
            .isEqualTo("0");
      }
    } finally {
      browser.width(0);
    }
  }

  private static String chart(String title) {
    return "document.querySelector('.chart:has([aria-label=\"%s\"])')".formatted(title);
  }

  private static String legend(String title) {
    return chart(title) + ".querySelector('.legend').textContent";
  }

  @Test
  @Order(7)
  default void requestsAreCountedAndSlowOnesNamed() throws IOException {
    try (RespClient redis = new RespClient(redisPort)) {
      redis.ask("HSET", "counted", "field", "1");
    }
    post("/get?key=odd:large", "");
    open("Requests");
    browser.awaitText("\nput\t");
    browser.awaitText("\nHSET\tRedis\t");
    browser.awaitText("odd:large");
    browser.press("Hide values");
    assertThat(browser.awaitText("•••")).doesNotContain("odd:large");
  }
}
