package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.server.http.Browser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** A browser, three processes, and the steps that tests of the console share. */
abstract class ConsoleOnCluster {
  static final String MARKUP = "<script>window.ran=1</script><img/src/onerror=window.ran=1>";
  static final String LARGE = "0123456789abcdef".repeat((10 << 20) / 16);

  /** The node whose console is used; the first one leads. */
  static final int HERE = 1;

  @TempDir static Path directory;

  static Browser browser;
  static ProcessCluster cluster;
  static int redisPort;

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

  static void enter(String command, String reply) {
    browser.type("[name=command]", command);
    browser.press("Run");
    browser.awaitText(reply);
  }

  /** Opens a screen of a new page, with changes allowed and all of them confirmed. */
  static void visit(String screen) {
    visit(HERE, screen);
  }

  static void visit(int node, String screen) {
    browser.open("http://127.0.0.1:" + cluster.node(node).httpPort() + "/console#/" + screen);
    browser.press("Allow changes");
    browser.run("window.confirm = () => true");
  }

  static void openKey(String query) {
    visit("keys?" + query);
  }

  static String textOfKey(String query) {
    openKey(query);
    return browser.await("document.querySelector('textarea').value");
  }

  /** The replies, with spaces for their line ends. */
  static String redis(String commands) throws IOException {
    return post("/redis", commands).replace("\r\n", " ").strip();
  }

  /** Calls Redis with {@code arguments}, in Lua, for each {@code i} from 1 to {@code count}. */
  static void repeat(int count, String arguments) throws IOException {
    for (int done = 0; done < count; done += 5_000) {
      String script = "for i = %d, %d do redis.call(%s) end return 1";
      assertThat(
              redis(
                  "EVAL \""
                      + script.formatted(done + 1, Math.min(count, done + 5_000), arguments)
                      + "\" 0"))
          .isEqualTo(":1");
    }
  }

  static String address() {
    return "http://127.0.0.1:" + cluster.node(HERE).httpPort();
  }

  static void open(String screen) {
    visit("");
    browser.press(screen);
  }

  static String value(String name) {
    browser.press(name);
    return browser.await("document.querySelector('textarea').value");
  }

  static void save() {
    browser.press("Save");
    browser.awaitText("Saved");
  }

  static void nothingRan() {
    assertThat(
            browser.await("String(window.ran ?? document.querySelector('main img, main script'))"))
        .isEqualTo("null");
  }

  static void batch(int count, IntFunction<String> fields) throws IOException {
    batch(0, count, fields);
  }

  static void batch(int db, int count, IntFunction<String> fields) throws IOException {
    String lines =
        IntStream.range(0, count)
            .mapToObj(i -> "{" + fields.apply(i).replace('\'', '"') + "}")
            .collect(Collectors.joining("\n"));
    assertThat(post("/db/" + db + "/batch", lines).lines().distinct())
        .allMatch(line -> line.startsWith("{\"status\":200") && !line.contains("\"fail\""));
  }

  static String post(String target, String body) throws IOException {
    String type =
        target.matches(".*/dt/\\w+")
            ? "application/x-www-form-urlencoded"
            : "application/octet-stream";
    HttpReply reply;
    try (HustdbClient client = cluster.client(HERE, Cluster.CHECK_TIMEOUT)) {
      reply =
          client.request(
              "POST",
              target,
              List.of(new HttpReply.Header("Content-Type", type)),
              body.getBytes(StandardCharsets.UTF_8));
    }
    assertThat(reply.status()).as("%s: %s", target, reply.header("Error")).isEqualTo(200);
    return reply.text();
  }
}
