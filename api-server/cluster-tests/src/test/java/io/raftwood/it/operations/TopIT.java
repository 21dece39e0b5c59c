package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.OnSharedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import io.raftwood.server.http.Browser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code admin top} and its page in Chromium, on three nodes with three data groups. Without
 * Chromium the page's test is skipped.
 */
@OnSharedCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TopIT {
  private static final int KEYS = TestSettings.number("top-keys", 3000);
  private static final int PIPELINE = 500;
  private static final String HOT = "top:user:<img/src/onerror=window.ran=1>";

  private ProcessCluster cluster;

  /** A tenth of the keys has most of the bytes. */
  private static String key(int i) {
    return i == 1 ? HOT : (i % 10 == 0 ? "top:page:" : "top:user:") + i;
  }

  @BeforeAll
  void fill(ProcessCluster shared) throws IOException {
    cluster = shared;
    send(i -> "SET " + key(i) + " " + "v".repeat(i == 70 ? 9000 : i % 10 == 0 ? 600 : 10));
  }

  /** A command for each key, through all nodes in turn. */
  private void send(IntFunction<String> command) throws IOException {
    for (int first = 0; first < KEYS; first += PIPELINE) {
      String body =
          IntStream.range(first, Math.min(KEYS, first + PIPELINE))
              .mapToObj(i -> command.apply(i) + "\r\n")
              .collect(Collectors.joining());
      assertThat(
              new PlainHttp(cluster)
                  .ask(first / PIPELINE % 3, "POST", "/redis?db=13", "", body)
                  .text())
          .isNotEmpty()
          .doesNotContain("-");
    }
  }

  private void read() throws IOException {
    send(i -> "GET " + (i % 20 == 1 ? HOT : key(i)));
  }

  @Test
  void theCommandNamesTheHotKeyAndTheLargestPrefix() throws IOException {
    CommandsHere commands = new CommandsHere(cluster);
    // Other tests of this cluster have hot keys too, in other databases.
    Await.until(
        "the hot key leads its database",
        Cluster.READY_LIMIT,
        () -> {
          read();
          return commands
              .run("admin top")
              .ok()
              .lines()
              .filter(line -> line.contains(" db 13 "))
              .limit(1)
              .anyMatch(line -> line.endsWith(HOT));
        });
    String top = commands.run("admin top --seconds 60").ok();
    String sizes = commands.run("admin top sizes --db 13 --prefix top:").ok();
    TestSettings.say("top", "\n" + top + sizes);

    assertThat(top).contains("  n1\n", "  n2\n", "  n3\n", "  redis\n", "  13\n");
    assertThat(sizes)
        .containsPattern("PREFIX\n.* " + KEYS / 10 + " +13 +top:page:\n")
        .containsPattern("KEY\n8.8 KiB .* top:page:70\n")
        .contains("keys: " + KEYS + ",");
    assertThat(commands.run("admin top --seconds 61").exitCode()).isEqualTo(2);
  }

  @Test
  void thePageAndTheFoldersShowThemToo(@TempDir Path directory) throws Exception {
    try (Browser browser = Browser.start(directory)) {
      browser.open("http://127.0.0.1:" + cluster.node(1).httpPort() + "/console#/top");
      Await.until(
          "the page has the hot key",
          Cluster.READY_LIMIT,
          () -> {
            read();
            return browser.awaitText("Rank by").contains(HOT);
          });
      assertThat(browser.await("String(document.querySelector('main img'))")).isEqualTo("null");

      browser.press("Sizes");
      browser.type("[name=db]", "13");
      browser.type("[name=prefix]", "top:page");
      browser.press("Scan");
      String total = String.format(Locale.ROOT, " in %,d keys.", KEYS / 10);
      browser.awaitText(total);
      browser.press("top:page:");
      browser.awaitText("(no separator)");
      browser.press("top:page:70");
      browser.await("document.querySelector('.detail textarea').value.length === 9000");

      browser.await("document.querySelector('.folder .folder > button').click() ?? true");
      assertThat(browser.awaitText(total)).containsPattern("top:page:70\\s+13\\s+8.8 KiB");
    }
  }
}
