package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.RespClient;
import io.raftwood.it.Await;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Each screen of the console in Chromium, on three processes. The leader dies in the middle and
 * returns at the end. Without Chromium the test is skipped.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT extends ConsoleOnCluster {
  private static final String RANGES =
      "performance.getEntriesByType('resource').filter(r => r.name.includes('/range')).length";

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
  void tablesAndChartsFitOnAPhone() {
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
  void requestsAreCountedAndSlowOnesNamed() throws IOException {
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

  @Test
  @Order(8)
  void aUserIsAddedAndRemoved() {
    open("Users");
    browser.awaitText("No certificate");
    browser.awaitText("No scheduled backup is recorded");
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

  @Test
  @Order(10)
  void aGroupShowsItsPinnedDatabases() throws IOException {
    post("/admin/databases/pin?database=14&slot=0", "");
    open("Nodes");
    assertThat(browser.awaitText("\t14\tn")).contains("Size\tPinned databases\tReplicas");
  }

  @Test
  @Order(10)
  void aLimitIsSetAndLifted() {
    open("Nodes");
    browser.awaitText("Redis databases");
    browser.type("[name=limit]", "64");
    browser.press("Set limit");
    assertThat(browser.awaitText("Lift the limit of 1")).contains("MiB, noeviction");
    browser.press("Lift the limit of 1");
    browser.await("!document.body.innerText.includes('Lift the limit')");
  }

  @Test
  @Order(10)
  void aHashIsFoundAmongManyKeysAndAFieldIsChanged() throws IOException {
    repeat(95_000, "'SET', 'many:' .. i, 'v'");
    repeat(5_000, "'HSET', 'many:hash:' .. i, 'f', 'v'");
    redis("HSET many:needle:cart pear 3 plum 1\nEXPIRE many:needle:cart 86400");
    open("Keys");
    browser.type("[name=prefix]", "*needle*");
    browser.press("Show");
    assertThat(browser.await("document.querySelector('.leaf .type').parentNode.textContent"))
        .isEqualTo("2 fields, 24 hours lefthash");
    browser.press("cart");
    assertThat(value("pear")).isEqualTo("3");
    browser.type("textarea", "4");
    redis("HSET many:needle:cart plum 2");
    save();
    assertThat(redis("HMGET many:needle:cart pear plum")).isEqualTo("*2 $1 4 $1 2");
    assertThat(value("pear")).isEqualTo("4");
    redis("HSET many:needle:cart pear theirs");
    browser.press("Save");
    browser.awaitText("changed by someone else");
    assertThat(redis("HGET many:needle:cart pear")).isEqualTo("$6 theirs");
  }

  @Test
  @Order(11)
  void aFieldKeepsItsTtlUnlessThatIsEdited() throws IOException {
    redis("HSETEX timed EXAT 4000000000 FIELDS 1 token old");
    openKey("key=timed");
    browser.awaitText("Value\tExpires in");
    assertThat(value("token")).isEqualTo("old");
    browser.type("textarea", "new");
    save();
    assertThat(redis("HEXPIRETIME timed FIELDS 1 token")).isEqualTo("*1 :4000000000");
    assertThat(value("token")).isEqualTo("new");
    browser.type("[name=field-ttl]", "5999");
    save();
    assertThat(redis("HTTL timed FIELDS 1 token")).matches("\\*1 :5\\d{3}");
    assertThat(value("token")).isEqualTo("new");
    browser.type("[name=field-ttl]", "0");
    save();
    assertThat(redis("HTTL timed FIELDS 1 token\nDEL timed")).isEqualTo("*1 :-1 :1");
  }

  @Test
  @Order(11)
  void aQueueGrowsAndDrains() throws IOException {
    redis("SELECT 1\nRPUSH jobs same first same");
    openKey("db=1&key=jobs");
    browser.awaitText("3 elements, never expires");
    browser.press("2");
    browser.press("Remove");
    browser.awaitText("Removed");
    assertThat(redis("SELECT 1\nLRANGE jobs 0 -1")).isEqualTo("+OK *2 $4 same $5 first");
    redis("SELECT 1\nRPUSH jobs third fourth");
    assertThat(browser.awaitText("fourth")).contains("4 elements, never expires");
    redis("SELECT 1\nLPOP jobs 4");
    assertThat(browser.awaitText("No elements.")).contains("This key does not exist.");
  }

  @Test
  @Order(12)
  void channelsAndObjectsAreFollowed() throws IOException {
    browser.open(address() + "/console#/changes?source=channels&prefix=news.*");
    browser.awaitText("Watching.");
    assertThat(redis("PUBLISH sport 1\nPUBLISH news.eu \"" + MARKUP + "\\x00\""))
        .isEqualTo(":0 :1");
    assertThat(browser.awaitText(MARKUP + "\\x00")).contains("news.eu").doesNotContain("sport");
    nothingRan();
    browser.press("Stop");
    Await.until(
        "the subscription ends",
        ProcessCluster.READY_LIMIT,
        () -> redis("PUBSUB NUMPAT").equals(":0"));
    browser.open(address() + "/console#/changes?source=objects&db=2&prefix=");
    browser.awaitText("Watching.");
    redis("SELECT 2\nZADD followed 1.5 ann");
    browser.awaitText("zadd");
    browser.press("followed");
    browser.awaitText("1 member, never expires");
  }

  @Test
  @Order(13)
  void namesAndValuesOfObjectsStayText() throws IOException {
    String name = "\"" + MARKUP + "'\\\"\\x00\"";
    String shown = MARKUP + "'\"\\x00";
    redis("SELECT 3\nHSET %1$s %1$s %1$s".formatted(name));
    assertThat(
            redis(
                "SELECT 3\n*4\r\n$4\r\nHSET\r\n$4\r\nlong\r\n$1\r\n0\r\n$%d\r\n%s\r\n"
                    .formatted(LARGE.length(), LARGE)))
        .isEqualTo("+OK :1");
    openKey("db=3&by=");
    browser.press(shown);
    assertThat(browser.await("document.querySelector('.page tbody').innerText").strip())
        .isEqualTo(shown + "\t" + shown);
    nothingRan();
    browser.press("long");
    assertThat(value("0")).hasSize(256 << 10);
    save();
    assertThat(redis("SELECT 3\nHGET long 0").equals("+OK $10485760 " + LARGE)).isTrue();
    browser.press("Hide values");
    assertThat(browser.awaitText("•••")).doesNotContain("0123");
  }

  @Test
  @Order(14)
  void largeObjectsOpenByReadingOnePage() throws IOException {
    int size = TestSettings.number("console-elements", 2_000);
    repeat(size, "'RPUSH', 'large:list', i");
    repeat(size, "'SADD', 'large:set', i");
    repeat(size, "'XADD', 'large:stream', '*', 'n', i");
    for (String type : List.of("list", "set", "stream")) {
      openKey("prefix=large:&key=large:" + type);
      String first = browser.await("document.querySelector('.page tbody').innerText");
      assertThat(first.lines()).hasSizeBetween(100, 110);
      browser.awaitText(String.format(Locale.ROOT, "%,d ", size));
      String received =
          "performance.getEntriesByType('resource').filter(r => r.name.includes('/redis?'))"
              + ".reduce((sum, r) => sum + r.encodedBodySize, 0)";
      assertThat(Integer.parseInt(browser.await(received))).as(type).isLessThan(12_000);
      browser.press("Next");
      browser.awaitText("Previous");
      assertThat(browser.await("document.querySelector('.page tbody').innerText").lines())
          .doesNotContainAnyElementsOf(first.lines().toList());
    }
  }

  @Test
  @Order(15)
  void aStreamIsMadeAndShowsItsGroups() throws IOException {
    openKey("db=4");
    browser.press("New key");
    browser.type("[name=key]", "orders");
    browser.type("[name=made]", "stream");
    browser.press("Continue");
    browser.type("[name=element]", "item");
    browser.type("textarea", "pear");
    save();
    redis(
        "SELECT 4\nXGROUP CREATE orders packers 0\nXREADGROUP GROUP packers ann STREAMS orders >");
    browser.press("packers");
    browser.awaitText("Acknowledge");
    browser.press("Acknowledge");
    assertThat(browser.awaitText("No pending entries.")).contains("item: pear", "ann");
    browser.press("Delete key");
    browser.awaitText("No keys.");
    assertThat(redis("SELECT 4\nDBSIZE")).isEqualTo("+OK :0");
  }

  @Test
  @Order(15)
  void aDocumentIsFormattedAndAFilterShowsItsFigures() throws IOException {
    redis("SELECT 9\nJSON.SET doc $ [9007199254740993]\nBF.ADD seen x");
    assertThat(textOfKey("db=9&key=doc")).isEqualTo("[\n  9007199254740993\n]");
    assertThat(textOfKey("db=9&key=seen")).contains("Capacity: 100\n", "items inserted: 1\n");
  }

  @Test
  @Order(16)
  void theCommandBoxWritesOnlyWhenChangesAreAllowed() throws IOException {
    browser.open(address() + "/console#/command");
    enter("SET boxed \"a b\"", "(error) NOPERM");
    browser.press("Allow changes");
    browser.await(
        "document.querySelector('textarea').dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowUp'})) || true");
    browser.awaitText("SET key argument [argument ...] writes");
    browser.press("Run");
    browser.awaitText("\nOK");
    enter("MULTI", "Enter a transaction as a whole");
    enter("MULTI\nMGET boxed none\nEXEC", "1) 1) \"a b\"\n   2) (nil)");
    browser.type("textarea", "hs");
    browser.awaitText("HSETNX");
  }

  @Test
  @Order(17)
  void aReaderSeesEverythingAndChangesNothing() throws Exception {
    redis("HSET guarded f v");
    Path password = Files.writeString(directory.resolve("password"), "a long password");
    for (String user : List.of("keeper --role admin", "reader --role read")) {
      new CommandsHere(cluster).run("user add " + user + " --new-password-file " + password).ok();
    }
    cluster.stop(2);
    Path config = cluster.node(2).config();
    Files.writeString(config, Files.readString(config).replace("auth:", "auth:\n  enabled: true"));
    cluster.launch(2);
    Await.until(
        "n3 knows the user",
        ProcessCluster.READY_LIMIT,
        () ->
            new PlainHttp(cluster).status(2, "GET", "/redis/keys", "reader:a long password", "")
                == 200);
    browser.open("http://127.0.0.1:" + cluster.node(2).httpPort() + "/console#/keys?key=guarded");
    browser.type("[name=user]", "reader");
    browser.type("[name=password]", "a long password");
    browser.press("Log in");
    assertThat(value("f")).isEqualTo("v");
    assertThat(browser.awaitText("1 field"))
        .doesNotContain("Allow changes", "Save", "Delete", "Add");
    // The node refuses, whatever the page believes.
    browser.await(
        "window.forced || void import('/console/api.js').then(api => window.forced = api.session.changes = true)");
    browser.press("Commands");
    enter("DEL guarded", "run the 'del' command");
    enter("PUBLISH news x", "run the 'publish' command");
    enter("HGET guarded f", "\"v\"");
  }

  /** What the page says in the end. */
  private static String drain() {
    browser.press("Drain n3");
    browser.press("Plan with fewer voters");
    browser.awaitText("data-0\tn1, n2, n3\tn1, n2\n");
    browser.press("Apply");
    return browser.await("document.querySelector('.plan .good, .plan .bad').textContent");
  }

  private static void turnPage(String name) {
    browser.press(name);
    assertThat(browser.awaitText("a99")).doesNotContain("z" + MARKUP);
    browser.press("More");
    browser.awaitText("z" + MARKUP);
    nothingRan();
  }
}
