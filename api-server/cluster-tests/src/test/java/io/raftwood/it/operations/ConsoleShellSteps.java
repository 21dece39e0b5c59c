package io.raftwood.it.operations;

import static io.raftwood.it.operations.ConsoleOnCluster.HERE;
import static io.raftwood.it.operations.ConsoleOnCluster.batch;
import static io.raftwood.it.operations.ConsoleOnCluster.browser;
import static io.raftwood.it.operations.ConsoleOnCluster.cluster;
import static io.raftwood.it.operations.ConsoleOnCluster.directory;
import static io.raftwood.it.operations.ConsoleOnCluster.post;
import static io.raftwood.it.operations.ConsoleOnCluster.redis;
import static io.raftwood.it.operations.ConsoleOnCluster.visit;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import io.raftwood.it.PlainHttp;
import io.raftwood.server.http.EquivalentCommands;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * The steps of {@link ConsoleIT} that run each screen's equivalent commands in a shell, in database
 * 5.
 */
interface ConsoleShellSteps {
  /** Means something to a shell, to printf, to curl, to JSON or to Redis. */
  String TRICKY = "@-' \"$(touch ran)\" `touch ran` %s \\n & ü";

  @Test
  @Order(16)
  default void theCommandsOfKeysChangeWhatTheFormsChange() throws Exception {
    String screen = "keys?db=5&prefix=in:";
    Callable<String> keys =
        () ->
            redis(
                    "SELECT 5\nGET in:s\nTTL in:s\nHGETALL in:h\nTTL in:h\n"
                        + "LRANGE in:l 0 -1\nSMEMBERS in:new\nTTL in:new")
                .replaceAll(":(600|59\\d)", ":600");
    assertThat(
            sameEffect(
                screen + "&key=in:s", "Save", keys, "textarea", TRICKY + "\n", "[name=ttl]", "600"))
        .contains(TRICKY, ":600");
    sameEffect(screen + "&key=in:s", "Delete key", keys);
    sameEffect(
        screen + "&key=in:h", "Save", keys, "f", "", "textarea", TRICKY, "[name=ttl]", "600");
    sameEffect(screen + "&key=in:l", "Remove", keys, "1", "");
    sameEffect(
        screen,
        "Save",
        keys,
        "New key",
        "",
        "[name=key]",
        "in:new",
        "[name=made]",
        "set",
        "textarea",
        TRICKY,
        "[name=ttl]",
        "600");
    assertThat(shell().labels()).contains("List", "Read");
    sameEffect("command?db=5", "Run", keys, "[name=command]", "SET in:s \"it's $HOME\" EX 600");
  }

  @Test
  @Order(16)
  default void theCommandsOfTablesAndTreesChangeWhatTheFormsChange() throws Exception {
    Callable<String> all =
        () -> {
          StringBuilder state =
              new StringBuilder(post("/db/5/dt/list", "") + post("/db/5/dt/range", "tree_id=t"));
          for (String table : List.of("h", "s", "z")) {
            state.append(post("/db/5/range?tb=" + table, ""));
          }
          return state
              .toString()
              .replaceAll(",\"rev\":\\d+", "")
              .replaceAll("\"ttl\":(600|59\\d)", "ttl");
        };
    String filter = "?db=5&prefix=in:";
    String hash = "tables" + filter + "&tb=h&type=H";
    assertThat(
            sameEffect(
                hash + "&key=in:a", "Save", all, "textarea", "-\t" + TRICKY, "[name=ttl]", "600"))
        .contains(base64("-\t" + TRICKY), "ttl");
    assertThat(sameEffect(hash, "Delete these fields", all)).contains(base64("out:a"));
    sameEffect(
        "tables" + filter + "&tb=s&type=S",
        "Save",
        all,
        "New member",
        "",
        "[name=key]",
        TRICKY,
        "[name=ttl]",
        "600");
    sameEffect("tables" + filter + "&tb=z&type=Z&key=in:a", "Delete", all);
    sameEffect("trees" + filter + "&id=t&key=in:a", "Save", all, "textarea", TRICKY);
    assertThat(sameEffect("trees" + filter + "&id=t", "Delete these keys", all)).contains("out:a");
  }

  @Test
  @Order(16)
  default void theCommandsOfAdminsChangeWhatTheFormsChange() throws Exception {
    Callable<String> limits =
        () -> get("/admin/databases").replaceAll("\"(keys|bytes|records)\":\\d+", "");
    assertThat(sameEffect("nodes", "Set limit", limits, "[name=db]", "5", "[name=limit]", "64"))
        .contains("67108864", "noeviction");
    post("/admin/databases/limit?database=5&limit=none", "");

    Files.writeString(directory.resolve("password"), "a long password");
    visit("users");
    browser.type("[name=name]", "twin");
    browser.type("[type=password]", "a long password");
    browser.press("admin");
    assertThat(shell().line("Add")).doesNotContain("a long password");
    shell().run("Add");
    browser.type("[name=name]", "twain");
    browser.press("Add");
    assertThat(browser.awaitText("Remove twain"))
        .contains("twin\tread, write, admin\tall", "twain\tread, write, admin\tall");
    shell().run("Remove twin");
    assertThat(shell().run("List")).contains("twain").doesNotContain("twin");
  }

  @Test
  @Order(16)
  default void theCommandsThatReadPrintWhatTheScreensShow() throws Exception {
    reset();
    visit("keys?db=5&prefix=in:&type=hash&key=in:h");
    browser.awaitText("f\told");
    assertThat(shell().run("List"))
        .isEqualTo("{\"keys\":[{\"key\":\"%s\"}],\"cursor\":null}", base64("in:h"));
    assertThat(shell().run("Read")).contains("f\r\n", "old");
    visit("tables?db=5&prefix=in:&tb=h&type=H&key=in:a");
    assertThat(browser.awaitText("in:a\told")).doesNotContain("out:a");
    assertThat(shell().run("List")).contains(base64("in:a")).doesNotContain(base64("out:a"));
    assertThat(shell().run("Count")).contains("\"count\":1");
    assertThat(shell().run("Read")).isEqualTo("old");
    visit("trees?db=5&prefix=in:&id=t");
    assertThat(browser.awaitText("in:a\told")).doesNotContain("out:a");
    assertThat(shell().run("List")).contains("[[\"in:a\",\"old\"]]");
    visit("trees?db=5&id=t&nodes=");
    browser.awaitText("2 keys in 1 node");
    assertThat(shell().run("Figures")).contains("\"entries\":2");
    assertThat(shell().run("Keys")).contains("in:a", "out:a");
    visit("trees?db=5&prefix=t");
    assertThat(shell().run("List")).contains("[\"t\"]");
    visit("tables?db=5");
    assertThat(shell().run("List")).contains("\"table\":\"z\"").doesNotContain("board");
    visit("sizes?db=5&prefix=in:&separator=:");
    browser.awaitText("in 3 keys.");
    assertThat(shell().run("Scan, until it is done"))
        .contains("\"keys\":3", "in:h")
        .doesNotContain("out:");
  }

  @Test
  @Order(16)
  default void theCommandsOfTheClustersScreensAreAnswered() throws Exception {
    for (String screen :
        List.of("?minutes=5", "nodes", "requests", "top?seconds=60&sort=bytes", "users")) {
      visit(screen);
      for (String label : shell().labels()) {
        if (!label.matches("(Remove|Set|Lift) .*")) {
          assertThat(shell().run(label))
              .as("%s of %s", label, screen)
              .matches(label.equals("Latencies") ? "(?s).*raftwood_http.*" : "(?s)[\\[{].*");
        }
      }
    }
    visit("top?seconds=60&sort=bytes");
    assertThat(shell().line("Rank")).endsWith("/admin/top?seconds=60&sort=bytes'");
    visit("nodes");
    browser.press("Rebalance leaders");
    assertThat(JSON.parseObject(shell().run("Plan"))).containsKey("groups");
  }

  @Test
  @Order(16)
  default void theCommandOfAWatchPrintsItsChanges() throws Exception {
    visit("changes?source=records&db=5&tb=watched&prefix=in:");
    browser.awaitText("Watching.");
    Process watch = shell().start("Follow");
    try (BufferedReader lines = watch.inputReader(UTF_8)) {
      assertThat(lines.readLine()).contains("progress");
      post("/hset?tb=watched&key=in:0", "v");
      post("/db/5/hset?tb=watched&key=out:5", "v");
      post("/db/5/hset?tb=watched&key=in:5", "v");
      assertThat(lines.lines().filter(line -> !line.contains("progress")).findFirst().orElseThrow())
          .contains(base64("in:5"));
      assertThat(browser.awaitText("watched › in:5")).doesNotContain("in:0", "out:5");
    } finally {
      watch.descendants().forEach(ProcessHandle::destroy);
      watch.destroy();
    }
  }

  /**
   * Makes a change twice from the same data: with the shell, and with the button {@code label}.
   *
   * @param steps pairs of a field's selector and its text, or of a button's label and nothing
   * @return the state after either
   */
  private static String sameEffect(
      String screen, String label, Callable<String> state, String... steps) throws Exception {
    prepare(screen, steps);
    String before = state.call();
    shell().run(label);
    String after = state.call();
    assertThat(after).as("after %s", shell().line(label)).isNotEqualTo(before);
    assertThat(directory.resolve("ran")).doesNotExist();
    prepare(screen, steps);
    browser.press(label);
    browser.await("document.querySelector('.message .good, .output pre:not(.entered)')");
    assertThat(state.call()).as("%s in %s", label, screen).isEqualTo(after);
    return after;
  }

  private static void prepare(String screen, String... steps) throws IOException {
    reset();
    visit(screen);
    for (int i = 0; i < steps.length; i += 2) {
      if (steps[i + 1].isEmpty()) {
        browser.press(steps[i]);
      } else {
        browser.type(steps[i], steps[i + 1]);
      }
    }
  }

  private static void reset() throws IOException {
    post("/db/5/flush", "");
    post("/admin/databases/limit?database=5&limit=none", "");
    redis("SELECT 5\nSET in:s old\nHSET in:h f old\nRPUSH in:l a b a\nHSET out:h f old");
    post("/db/5/dt/create", "tree_id=t");
    List<String> calls =
        List.of(
            "'call':'hset','tb':'h','val':'old','key'",
            "'call':'sadd','tb':'s','body'",
            "'call':'zadd','tb':'z','score':7,'key'",
            "'call':'dt/insert','tree_id':'t','value':'old','key'");
    batch(5, 8, i -> calls.get(i / 2) + (i % 2 == 0 ? ":'in:a'" : ":'out:a'"));
  }

  private static EquivalentCommands shell() {
    return new EquivalentCommands(browser, directory);
  }

  private static String get(String target) throws IOException {
    return new PlainHttp(cluster).ask(HERE, "GET", target, "", "").text();
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }
}
