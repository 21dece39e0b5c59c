package io.raftwood.it.operations;

import static io.raftwood.it.operations.ConsoleOnCluster.LARGE;
import static io.raftwood.it.operations.ConsoleOnCluster.MARKUP;
import static io.raftwood.it.operations.ConsoleOnCluster.address;
import static io.raftwood.it.operations.ConsoleOnCluster.browser;
import static io.raftwood.it.operations.ConsoleOnCluster.enter;
import static io.raftwood.it.operations.ConsoleOnCluster.nothingRan;
import static io.raftwood.it.operations.ConsoleOnCluster.open;
import static io.raftwood.it.operations.ConsoleOnCluster.openKey;
import static io.raftwood.it.operations.ConsoleOnCluster.redis;
import static io.raftwood.it.operations.ConsoleOnCluster.repeat;
import static io.raftwood.it.operations.ConsoleOnCluster.save;
import static io.raftwood.it.operations.ConsoleOnCluster.textOfKey;
import static io.raftwood.it.operations.ConsoleOnCluster.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.it.Await;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The steps of {@link ConsoleIT} on the screens of Redis' objects, channels and commands. */
interface ConsoleObjectSteps {
  @Test
  @Order(10)
  default void aHashIsFoundAmongManyKeysAndAFieldIsChanged() throws IOException {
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
  default void aFieldKeepsItsTtlUnlessThatIsEdited() throws IOException {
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
  default void aQueueGrowsAndDrains() throws IOException {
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
  default void channelsAndObjectsAreFollowed() throws IOException {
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
  default void namesAndValuesOfObjectsStayText() throws IOException {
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
  default void largeObjectsOpenByReadingOnePage() throws IOException {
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
  default void aStreamIsMadeAndShowsItsGroups() throws IOException {
    openKey("db=4");
    browser.press("New key");
    browser.type("[name=key]", "orders");
    browser.type("[name=made]", "stream");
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
  default void aDocumentIsFormattedAndAFilterShowsItsFigures() throws IOException {
    redis("SELECT 9\nJSON.SET doc $ [9007199254740993]\nBF.ADD seen x");
    assertThat(textOfKey("db=9&key=doc")).isEqualTo("[\n  9007199254740993\n]");
    assertThat(textOfKey("db=9&key=seen")).contains("Capacity: 100\n", "items inserted: 1\n");
  }

  @Test
  @Order(16)
  default void theCommandBoxWritesOnlyWhenChangesAreAllowed() throws IOException {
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
}
