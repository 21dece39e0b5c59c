package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.server.http.Browser;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Redis' keys in the console, over state machines in memory whose clock stands still. Each test has
 * a database of its own. Without Chromium they are skipped.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleKeysIT {
  private static final String CHOSEN = "document.querySelector('.tree [aria-current]')";

  private Browser browser;
  private TestRedis server;
  private RespClient client;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException, InterruptedException {
    browser = Browser.start(directory);
    server = TestRedis.inMemory(TestServer.settings());
    client = server.connect();
    browser.open("http://127.0.0.1:" + server.http.port() + "/console#/trees");
    browser.press("Allow changes");
    browser.run("window.confirm = () => true");
  }

  @AfterAll
  void stop() throws IOException {
    if (browser != null) {
      browser.close();
      client.close();
      server.close();
    }
  }

  @Test
  void scoresAreShownAndEditedInTheirShortestForm() throws IOException {
    redis("SELECT 1", "ZADD scores -inf a 0.1 b 0.30000000000000004 c 1798699200123 d inf e");
    open("db=1&key=scores");
    assertThat(rowsFrom("0 e inf"))
        .endsWith("1 d 1798699200123", "2 c 0.30000000000000004", "3 b 0.1", "4 a -inf");
    browser.press("b");
    assertThat(browser.await("document.querySelector('textarea').value")).isEqualTo("0.1");
    browser.type("textarea", "0.2");
    browser.press("Save");
    assertThat(browser.awaitText("Saved")).contains("b\t0.2\n");
  }

  @Test
  void aSortedSetIsReadFromEitherEndAndByMember() throws IOException {
    redis("SELECT 2", "ZADD board " + numbered(102, "%1$d m%1$d"));
    open("db=2&key=board");
    assertThat(rowsFrom("0 m101 101")).hasSize(100);
    browser.press("Next");
    assertThat(rowsFrom("100 m1 1")).endsWith("101 m0 0");
    order("lowest first");
    assertThat(rowsFrom("0 m0 0")).endsWith("99 m99 99");
    order("by member");
    find("m7");
    assertThat(rowsFrom("94 m7 7")).hasSize(1);
    find("m10?");
    assertThat(rowsFrom("1 m100 100")).hasSize(2).endsWith("0 m101 101");
    find("nobody");
    browser.awaitText("No members.");
    redis("ZADD board " + numbered(2_000, "-1 other%d"));
    find("m2?");
    assertThat(rowsFrom("81 m20 20")).as("from several steps of the scan").hasSize(10);
  }

  @Test
  void aListIsReadAndChangedFromItsRightEnd() throws IOException {
    redis("SELECT 3", "RPUSH jobs " + numbered(102, "job%d"));
    open("db=3&key=jobs");
    order("from the right");
    assertThat(rowsFrom("-1 job101")).endsWith("-100 job2");
    browser.press("Next");
    assertThat(rowsFrom("-101 job1")).hasSize(2).endsWith("-102 job0");
    browser.press("-101");
    redis("LPUSH jobs job1");
    browser.press("Remove");
    browser.awaitText("Removed");
    assertThat(client.ask("LRANGE", "jobs", "0", "2")).containsSubsequence("job1", "job0", "job2");
    find("-103");
    browser.awaitText("No elements.");
    find("3");
    browser.awaitText("Enter a negative index");
  }

  @Test
  void streamIdsHaveTheirTimeUnlessTheyAreOtherNumbers() throws IOException {
    redis("SELECT 4", "XADD log 7-0 f v", "XADD log 1700000000123-4 f v");
    redis("XGROUP CREATE log readers 0", "XREADGROUP GROUP readers ann STREAMS log >");
    redis("XADD log 18446744073709551615-0 f v");
    open("db=4&key=log");
    browser.press("readers");
    browser.awaitText("Acknowledge");
    assertThat(
            browser.await("[...document.querySelectorAll('time')].map(t => t.dateTime)").split(","))
        .as("the entry, the last delivered one and the pending one")
        .hasSize(3)
        .containsOnly("2023-11-14T22:13:20.123Z");
  }

  @Test
  void expiriesAreInWords() throws IOException {
    redis("SELECT 5", "HSET cart a v b v c v", "EXPIRE cart 259140");
    redis("HEXPIRE cart 1 FIELDS 1 a", "HEXPIRE cart 5400 FIELDS 1 b");
    open("db=5&key=cart");
    assertThat(rowsFrom("a v 1 second")).endsWith("b v 90 minutes (5,400 s)", "c v");
    browser.awaitText("3 fields, expires in 3 days (259,140 s)");
    browser.awaitText("3 fields, 3 days left");
  }

  @Test
  void databasesShowHowManyKeysTheyHave() throws IOException {
    redis("SELECT 6", "SET one v", "SADD two m");
    open("db=6&key=two");
    browser.awaitText("6 (2 keys)");
    browser.press("Delete key");
    browser.awaitText("6 (1 key)");
    assertThat(browser.await("document.querySelector('.tree ul').innerText")).doesNotContain("two");
  }

  @Test
  void theTreeScrollsToTheKeyInTheAddress() throws IOException {
    redis("SELECT 7", "MSET " + numbered(90, "k%02d v"));
    open("db=7&key=k80");
    awaitChosenInView("k80");
  }

  @Test
  void aKeyBeyondTheFirstPageShowsAtOnceAndLaterInItsPlace() throws IOException {
    // HTTP's strings and Redis' are two stores here.
    for (String key : numbered(103, "user:%03d:name").split(" ")) {
      server.http.ask("POST", "/put?val=v&key=" + key);
    }
    redis("SELECT 0", "SET user:101:name v");
    open("key=user:101:name");
    awaitChosenInView("name");
    browser.press("More");
    browser.awaitText("102:");
    assertThat(browser.await("document.querySelector('.tree').innerText"))
        .containsSubsequence("100:", "101:", "name", "102:")
        .containsOnlyOnce("101:");
  }

  private void awaitChosenInView(String name) {
    browser.await(
        ("(({x, y}) => document.elementFromPoint(x + 5, y + 5))(%s.getBoundingClientRect())"
                + ".textContent === '%s'")
            .formatted(CHOSEN, name));
  }

  private void redis(String... commands) throws IOException {
    for (String command : commands) {
      assertThat(client.ask(command.split(" "))).doesNotStartWith("-");
    }
  }

  private static String numbered(int count, String format) {
    return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining(" "));
  }

  /** The former screen is gone when this returns. */
  private void open(String query) {
    browser.run(
        "history.pushState(null, '', '#/keys?%s'); dispatchEvent(new Event('hashchange'))"
            .formatted(query));
  }

  private void order(String title) {
    browser.type("[name=order]", title);
    browser.run("document.querySelector('[name=order]').dispatchEvent(new Event('change'))");
  }

  private void find(String text) {
    browser.type("[name=search]", text);
    browser.press("Go");
  }

  /** The rows of the page, once it begins with {@code first}. */
  private List<String> rowsFrom(String first) {
    String rows =
        "[...document.querySelectorAll('.page tbody tr')]"
            + ".map(row => [...row.cells].map(cell => cell.textContent).join(' ').trim())";
    return browser
        .await("%1$s[0] === '%2$s' && %1$s.join('\\n')".formatted(rows, first))
        .lines()
        .toList();
  }
}
