package io.raftwood.it.operations;

import static io.raftwood.it.operations.ConsoleOnCluster.LARGE;
import static io.raftwood.it.operations.ConsoleOnCluster.MARKUP;
import static io.raftwood.it.operations.ConsoleOnCluster.batch;
import static io.raftwood.it.operations.ConsoleOnCluster.browser;
import static io.raftwood.it.operations.ConsoleOnCluster.cluster;
import static io.raftwood.it.operations.ConsoleOnCluster.nothingRan;
import static io.raftwood.it.operations.ConsoleOnCluster.open;
import static io.raftwood.it.operations.ConsoleOnCluster.post;
import static io.raftwood.it.operations.ConsoleOnCluster.save;
import static io.raftwood.it.operations.ConsoleOnCluster.value;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The steps of {@link ConsoleIT} on the screens of keys, tables and trees. */
interface ConsoleKeySteps {
  String RANGES =
      "performance.getEntriesByType('resource').filter(r => r.name.includes('/range')).length";

  @Test
  @Order(2)
  default void eachStepDownTheTreeIsOneRequest() throws IOException {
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
  default void aPrefixIsFollowedWhileTheLeaderDies() throws Exception {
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
  default void valuesKeepEveryByte() throws IOException {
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
  default void theTreeShowsWhatIsMadeAndDeleted() throws IOException {
    open("Keys");
    browser.press("New key");
    browser.type("[name=key]", "fresh:one");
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
  default void tablesAndTreesComeInPages() throws IOException {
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

  private static void turnPage(String name) {
    browser.press(name);
    assertThat(browser.awaitText("a99")).doesNotContain("z" + MARKUP);
    browser.press("More");
    browser.awaitText("z" + MARKUP);
    nothingRan();
  }
}
