package io.raftwood.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.fixtures.Checkout;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import io.raftwood.server.http.Browser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Watchers of three processes that die and return, with the examples of {@code docs/api/watch.md}
 * as they stand there.
 */
class WatchIT {
  private static final Path PAGE = Checkout.path("docs/api/watch.md");
  private static final String GROUP = "data-0";
  private static final Duration LIMIT = ProcessCluster.READY_LIMIT;
  private static final int REACH = 100_000;
  private static final int BATCH = 1000;
  private static final String USER = "root:first-secret";

  /** This node alone asks for passwords, which saves a second cluster. */
  private static final int GUARDED = 2;

  @TempDir static Path directory;

  private static ProcessCluster cluster;

  @BeforeAll
  static void start() throws IOException {
    ClusterSpec spec =
        ClusterSpec.calm()
            .with("auth.iterations", "1000")
            .withEnvironment(GUARDED, Map.of("RAFTWOOD_AUTH_ENABLED", "true"));
    cluster = ProcessCluster.start(spec, directory);
    post(0, "/admin/users/put?name=root&roles=read,write,admin", "first-secret");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({"new EventSource, 0", "authorization, " + GUARDED})
  void aPageFollowsAPrefixAtALeaderThatDies(String words, int node) throws Exception {
    String key = "page" + node + ":a";
    try (Browser browser = Browser.start(directory.resolve("browser" + node))) {
      lead(node);
      browser.open(address(node) + "/console");
      browser.awaitText(node == GUARDED ? "Log in" : "Leader election");
      String password = node == GUARDED ? ", 'Basic ' + btoa('" + USER + "')" : "";
      browser.run(
          example(words)
              + "window.seen = []; follow('/watch?prefix=page%d:', c => seen.push(c)%s)"
                  .formatted(node, password));
      browser.await("seen.length");
      post(1, "/put?key=" + key, "before");
      browser.await("seen.some(c => c.ver === 1)");
      cluster.kill(node);
      cluster.awaitLeader(GROUP, node);
      post(1, "/put?key=" + key, "meanwhile");
      if (node != GUARDED) {
        browser.awaitText("Open the console of another node");
      }
      cluster.start(node);
      post(1, "/put?key=" + key, "after");
      browser.await("seen.some(c => c.ver === 3)");
      assertThat(browser.await("seen.filter(c => c.op !== 'progress').map(c => atob(c.val))"))
          .isEqualTo("before,meanwhile,after");
    }
  }

  @Test
  void theStreamsOfCurlShowChangesAndTheLoopGoesOnAtTheNextNode() throws Exception {
    assumeTrue(new ProcessBuilder("sh", "-c", "command -v curl").start().waitFor() == 0, "no curl");
    try (Shell plain = Shell.run(example("prefix=user:'"));
        Shell loop = Shell.run(example("while :"))) {
      plain.await("progress");
      loop.await("progress");
      post(1, "/put?key=user:1", "Ada");
      String first =
          "{\"op\":\"put\",\"kind\":\"key\",\"key\":\"dXNlcjox\",\"val\":\"QWRh\",\"ver\":1,";
      plain.await(first);
      loop.await(first);
      try (Shell state = Shell.run(example("from=start'"))) {
        assertThat(state.await("synced")).containsSubsequence(first, "synced");
      }
      cluster.stop(0);
      post(1, "/put?key=user:2", "Grace");
      assertThat(loop.await("R3JhY2U=")).containsOnlyOnce(first);
      cluster.start(0);
    }
  }

  @Test
  void changesAreGoneOnlyBeyondTheReachWhateverHappensToOneNodeOrOneWatcher() throws Exception {
    lead(0);
    String cursor = JSON.parseObject(post(0, "/watch?key=reach&wait=0s", "")).getString("cursor");
    String target = "/watch?key=reach&from=" + cursor;
    cluster.kill(1);
    // The lines have 25 MB, far more than the buffers of a socket.
    try (BufferedReader unread = watch(0, target);
        BufferedReader quick = watch(0, target)) {
      for (int done = 0; done < REACH; done += BATCH) {
        change(BATCH);
        expect(quick, done, BATCH);
        if (done % (REACH / 4) == 0) {
          post(0, "/admin/snapshot?group=" + GROUP, "");
        }
      }
      int seconds = TestSettings.number("unread-seconds", 0);
      for (int second = 0; second < seconds; second++) {
        Await.pause(Duration.ofSeconds(1).toNanos());
        change(1);
        expect(quick, REACH + second, 1);
      }
      expect(unread, 0, REACH + seconds);
    }
    cluster.start(1);
    Path installed = cluster.node(1).data().resolve("tablets").resolve(GROUP + "@1");
    Await.until("n2 has got a snapshot", LIMIT, () -> Files.exists(installed), cluster::logs);
    try (BufferedReader late = watch(1, target)) {
      expect(late, 0, REACH);
    }
    for (int done = 0; done < REACH / 5; done += BATCH) {
      change(BATCH);
    }
    Await.until(
        "the cursor is too old",
        LIMIT,
        () -> new PlainHttp(cluster).status(0, "GET", target + "&wait=0s", "", "") == 410);
  }

  /** Changes whose name and value have 100 bytes. */
  private static void change(int count) {
    String line = "{\"call\":\"put\",\"key\":\"reach\",\"val\":\"" + "v".repeat(95) + "\"}\n";
    assertThat(
            post(0, "/batch", line.repeat(count))
                .lines()
                .filter(response -> !response.startsWith("{\"status\":200"))
                .distinct())
        .isEmpty();
  }

  private static BufferedReader watch(int node, String target) throws IOException {
    URLConnection connection = URI.create(address(node) + target).toURL().openConnection();
    connection.setReadTimeout((int) LIMIT.toMillis());
    return new BufferedReader(
        new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
  }

  /** Reads the {@code count} versions behind {@code last}. */
  private static void expect(BufferedReader lines, int last, int count) throws IOException {
    int version = last;
    while (version < last + count) {
      String line = String.valueOf(lines.readLine());
      if (!line.contains("\"progress\"")) {
        version++;
        assertThat(line).contains("\"ver\":" + version + ",");
      }
    }
  }

  private static void lead(int node) {
    post(1, "/admin/leader/transfer?group=" + GROUP + "&node=" + cluster.node(node).name(), "");
    Await.until(
        "the chosen node leads", LIMIT, () -> cluster.awaitLeader(GROUP) == node, cluster::logs);
  }

  /** Repeats a request until it succeeds, since leaders change; it takes effect once. */
  private static String post(int node, String target, String body) {
    List<HttpReply.Header> once =
        target.equals("/batch")
            ? List.of()
            : List.of(new HttpReply.Header("Idempotency-Key", UUID.randomUUID().toString()));
    AtomicReference<HttpReply> reply = new AtomicReference<>();
    Await.until(
        target,
        LIMIT,
        () -> {
          try (HustdbClient client = cluster.client(node, LIMIT)) {
            reply.set(client.request("POST", target, once, body.getBytes(StandardCharsets.UTF_8)));
            return reply.get().status() == 200;
          }
        },
        () -> String.valueOf(reply.get()));
    return reply.get().text();
  }

  private static String address(int node) {
    return "http://127.0.0.1:" + cluster.node(node).httpPort();
  }

  /** The page's first block of code that has {@code words}, with the ports of this cluster. */
  private static String example(String words) throws IOException {
    String code =
        Pattern.compile("(?s)```(?:sh|js)\n(.*?)```")
            .matcher(Files.readString(PAGE))
            .results()
            .map(block -> block.group(1))
            .filter(block -> block.contains(words))
            .findFirst()
            .orElseThrow();
    return Pattern.compile("808[234]")
        .matcher(code)
        .replaceAll(
            port -> String.valueOf(cluster.node(Integer.parseInt(port.group()) - 8082).httpPort()));
  }

  /** A script without an end. */
  private record Shell(Process process, Path output) implements AutoCloseable {
    static Shell run(String script) throws IOException {
      Path output = Files.createTempFile(directory, "shell", ".out");
      return new Shell(
          new ProcessBuilder("sh", "-c", script)
              .directory(directory.toFile())
              .redirectOutput(output.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start(),
          output);
    }

    /** All that it has printed, once {@code text} is in it. */
    String await(String text) throws IOException {
      Await.until("curl prints " + text, LIMIT, () -> Files.readString(output).contains(text));
      return Files.readString(output);
    }

    @Override
    public void close() {
      List<ProcessHandle> children = process.descendants().toList();
      process.destroyForcibly().onExit().join();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }
}
