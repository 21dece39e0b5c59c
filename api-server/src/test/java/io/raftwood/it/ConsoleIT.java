package io.raftwood.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.server.http.Browser;
import io.raftwood.server.redis.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each screen of the console in Chromium, on three processes. The leader dies in the middle and
 * returns at the end. Without Chromium the test is skipped.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT {
  private static final String MARKUP =
      "<script>window.ran=1</script><img/src/onerror=window.ran=1>";
  private static final String LARGE = "0123456789abcdef".repeat((10 << 20) / 16);
  private static final String RANGES =
      "performance.getEntriesByType('resource').filter(r => r.name.includes('/range')).length";

  /** The node whose console is used; the first one leads. */
  private static final int HERE = 1;

  @TempDir static Path directory;

  private static Browser browser;
  private static ProcessCluster cluster;
  private static int redisPort;

  @BeforeAll
  static void start() throws Exception {
    browser = Browser.start(directory.resolve("browser"));
    ClusterSpec spec =
        ClusterSpec.calm().with("log.slow-requests", "1ms").with("auth.iterations", "1000");
    redisPort = FreePorts.take(1).get(0);
    spec = spec.withEnvironment(HERE, Map.of("RAFTWOOD_REDIS_PORT", Integer.toString(redisPort)));
    cluster = ProcessCluster.start(spec, directory);
    Await.until("n1 leads", ProcessCluster.READY_LIMIT, () -> cluster.awaitLeader("data-0") == 0);
    Await.until(
        "the feature level is raised",
        ProcessCluster.READY_LIMIT,
        () -> new PlainHttp(cluster).status(HERE, "GET", "/range?separator=:", "", "") == 200);
  }

  @AfterAll
  static void stop() {
    if (browser != null) {
      browser.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void theFirstPageIsSmallAndSaysThatTheClusterIsHealthy() {
    browser.open(address() + "/console");
    browser.awaitText("Healthy: tolerates the loss of 1 node");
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
  @Order(2)
  void eachStepDownTheTreeIsOneRequest() throws IOException {
    batch(900, i -> "'call':'put','key':'shop:%d:item%d','val':'v'".formatted(100 + i / 6, i % 6));
    open("Keys");
    browser.press("shop:");
    assertThat(browser.awaitText("199:")).doesNotContain("200:");
    browser.press("More");
    browser.press("249:");
    browser.press("item5");
    browser.awaitText("version 1");
    assertThat(browser.await(RANGES)).isEqualTo("4");
    browser.type("[name=prefix]", "shop:12");
    browser.press("Count");
    browser.awaitText("60 keys");
    browser.press("Show");
    browser.awaitText("shop:129:");
  }

  @Test
  @Order(3)
  void aPrefixIsFollowedWhileTheLeaderDies() throws Exception {
    open("Watch");
    browser.type("[name=prefix]", "odd:");
    browser.press("Start");
    browser.awaitText("Watching.");
    post("/put?key=odd:large", LARGE);
    post("/put?key=elsewhere", "v");
    browser.awaitText("odd:large");
    cluster.kill(0);
    cluster.awaitLeader("data-0", 0);
    post("/put?key=odd:markup", MARKUP);
    post("/put?key=odd:nul%00", "a\0b");
    assertThat(browser.awaitText("a\\x00b"))
        .containsSubsequence("odd:nul\\x00", MARKUP, "0123456789abcdef")
        .containsOnlyOnce("odd:large")
        .doesNotContain("elsewhere");
    nothingRan();
    browser.press("Overview");
    browser.awaitText("Degraded: n1");
  }

  @Test
  @Order(4)
  void valuesKeepEveryByte() throws IOException {
    open("Keys");
    browser.press("odd:");
    assertThat(value("markup")).isEqualTo(MARKUP);
    assertThat(value("nul\\x00")).isEqualTo("61 00 62");
    browser.type("textarea", "00 0d 00");
    save();
    assertThat(post("/get?key=odd:nul%00", "")).isEqualTo("\0\r\0");
    assertThat(value("large")).hasSize(256 << 10);
    browser.awaitText("The first 256 KiB of 10.0 MiB.");
    save();
    assertThat(post("/get?key=odd:large", "").equals(LARGE)).as("saved whole").isTrue();
    nothingRan();
    browser.press("Hide values");
    browser.awaitText("Values are hidden.");
  }

  @Test
  @Order(5)
  void theTreeShowsWhatIsMadeAndDeleted() throws IOException {
    open("Keys");
    browser.press("New key");
    browser.type("[name=key]", "fresh:one");
    browser.press("Continue");
    browser.type("textarea", "new");
    save();
    browser.await("document.querySelector('.tree [aria-current]').textContent === 'one'");
    assertThat(post("/get?key=fresh:one", "")).isEqualTo("new");
    browser.press("Delete");
    browser.awaitText("Deleted");
    assertThat(browser.await("document.querySelector('.tree').innerText")).doesNotContain("fresh:");
  }

  @Test
  @Order(6)
  void tablesAndTreesComeInPages() throws IOException {
    batch(1, i -> "'call':'dt/create','tree_id':'fruit'");
    for (String call :
        List.of(
            "'call':'hset','tb':'cart','val':'3','key'",
            "'call':'sadd','tb':'tags','body'",
            "'call':'zadd','tb':'board','score':7,'key'",
            "'call':'dt/insert','tree_id':'fruit','value':'" + MARKUP + "','key'")) {
      batch(101, i -> call + ":'" + (i < 100 ? "a" + i : "z" + MARKUP) + "'");
    }
    open("Trees");
    turnPage("fruit");
    for (String table : List.of("board", "tags", "cart")) {
      browser.press("Tables");
      turnPage(table);
    }
    assertThat(value("a7")).isEqualTo("3");
    browser.type("textarea", "4");
    save();
    assertThat(post("/hget?tb=cart&key=a7", "")).isEqualTo("4");
  }

  @Test
  @Order(7)
  void theChartsKeepADeadLeadersPastAndMarkTheElection() throws IOException {
    browser.open(address() + "/console");
    try (RespClient redis = new RespClient(new Socket("127.0.0.1", redisPort))) {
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
    JSONObject history =
        JSON.parseObject(
            new PlainHttp(cluster).ask(HERE, "GET", "/metrics/history", "", "").text());
    for (String series : List.of("httpPerSecond", "redisPerSecond", "p99Millis")) {
      assertThat(history.getList(series, Double.class)).anyMatch(one -> one != null && one > 0);
    }
  }

  @Test
  @Order(7)
  void tablesAndChartsFitOnAPhone() {
    browser.width(390);
    try {
      for (String screen : List.of("Overview", "Nodes", "Requests")) {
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
  void requestsAreCountedAndSlowOnesNamed() throws IOException {
    try (RespClient redis = new RespClient(new Socket("127.0.0.1", redisPort))) {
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

  @Test
  @Order(8)
  void aUserIsAddedAndRemoved() {
    open("Users");
    browser.awaitText("No certificate");
    browser.type("[name=name]", "root");
    browser.type("[type=password]", "first-secret");
    browser.press("admin");
    browser.press("Add");
    browser.awaitText("Remove root");
    browser.type("[name=name]", "app");
    browser.type("[type=password]", "second-secret");
    browser.press("Add");
    browser.awaitText("app\tread, write\t");
    browser.press("Remove app");
    browser.await("document.querySelectorAll('tbody tr').length === 1");
  }

  @Test
  @Order(9)
  void aNodeIsDrainedByAPlanButNotWhileAnotherIsDown() throws IOException {
    open("Nodes");
    browser.press("Drain n3");
    browser.press("Plan with fewer voters");
    browser.awaitText("data-0 would lose its quorum");
    cluster.start(0);
    browser.awaitText("data-0\tn1\tn1, n2, n3\t1\tsettled");
    // Any group may still be settling; a refusal has changed nothing.
    Await.until("n3 is drained", ProcessCluster.READY_LIMIT, () -> drain().contains("accepted"));
    browser.awaitText("data-0\tn1\tn1, n2\t0\tsettled");
    browser.awaitText("Undrain n3");
  }

  /** What the page says in the end. */
  private static String drain() {
    browser.press("Drain n3");
    browser.press("Plan with fewer voters");
    browser.awaitText("data-0\tn1, n2, n3\tn1, n2\n");
    browser.press("Apply");
    return browser.await("document.querySelector('.plan .good, .plan .bad').textContent");
  }

  private static String address() {
    return "http://127.0.0.1:" + cluster.node(HERE).httpPort();
  }

  private static void open(String screen) {
    browser.open(address() + "/console");
    browser.press("Allow changes");
    browser.run("window.confirm = () => true");
    browser.press(screen);
  }

  private static String value(String name) {
    browser.press(name);
    return browser.await("document.querySelector('textarea').value");
  }

  private static void save() {
    browser.press("Save");
    browser.awaitText("Saved");
  }

  private static void turnPage(String name) {
    browser.press(name);
    assertThat(browser.awaitText("a99")).doesNotContain("z" + MARKUP);
    browser.press("More");
    browser.awaitText("z" + MARKUP);
    nothingRan();
  }

  private static void nothingRan() {
    assertThat(
            browser.await("String(window.ran ?? document.querySelector('main img, main script'))"))
        .isEqualTo("null");
  }

  private static void batch(int count, IntFunction<String> fields) throws IOException {
    String lines =
        IntStream.range(0, count)
            .mapToObj(i -> "{" + fields.apply(i).replace('\'', '"') + "}")
            .collect(Collectors.joining("\n"));
    assertThat(post("/batch", lines).lines().distinct())
        .allMatch(line -> line.startsWith("{\"status\":200") && !line.contains("\"fail\""));
  }

  private static String post(String target, String body) throws IOException {
    HttpReply reply = new PlainHttp(cluster).ask(HERE, "POST", target, "", body);
    assertThat(reply.status()).as("%s: %s", target, reply.header("Error")).isEqualTo(200);
    return reply.text();
  }
}
