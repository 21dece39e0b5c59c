package io.raftwood.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.fixtures.Checkout;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.OnSharedCluster;
import io.raftwood.it.ProcessCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's settings for nginx and HAProxy, with the real programs. */
@OnSharedCluster
class ProxiesIT {
  private static final Path PAGE = Checkout.path("docs/operations/proxies.md");
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String KEY = "Idempotency-Key";

  /** What a host's own file has around the manual's block. The cache keeps whatever it may. */
  private static final String NGINX =
      """
      daemon off;
      master_process off;
      pid nginx.pid;
      events {}
      http {
        access_log off;
        client_body_temp_path body;
        proxy_temp_path proxy;
        fastcgi_temp_path fastcgi;
        scgi_temp_path scgi;
        uwsgi_temp_path uwsgi;
        proxy_cache_path cache keys_zone=all:1m;
        proxy_cache all;
        proxy_cache_valid any 10m;
      %s
      }
      """;

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final int port = FreePorts.take(1).get(0);

  @TempDir Path directory;

  private LosingRelay relay;
  private String table;

  @ParameterizedTest
  @ValueSource(strings = {"nginx", "haproxy"})
  void eachRequestTakesEffectOnce(String program, ProcessCluster cluster) throws Exception {
    Path binary = Checkout.path("target/tools").resolve("bin").resolve(program);
    assumeTrue(Files.isExecutable(binary), "needs the " + program + " of .ci/install");
    table = "behind_" + program;
    try (LosingRelay losing = new LosingRelay(cluster.node(0).httpPort())) {
      relay = losing;
      Process proxy = start(program, binary);
      try {
        Await.until(program, LIMIT, () -> get("/livez").statusCode() == 200, this::log);
        nothingIsCached();
        theClientsKeysAreKept();
        largeRequestsAndStreamsPass();
        aLostResponseIsRetriedWithOneKey();
        redisGetsNoKeyAndNoRetry();
        theCommandLineRepeatsAfterTheProxysError();
      } finally {
        proxy.destroyForcibly().waitFor();
      }
    }
  }

  private void nothingIsCached() throws Exception {
    assertThat(get(increment("plain")).body()).isEqualTo("1");
    assertThat(count("plain")).isEqualTo("1");
    assertThat(get(increment("plain")).body()).isEqualTo("2");
    assertThat(count("plain")).isEqualTo("2");
  }

  private void theClientsKeysAreKept() throws Exception {
    String line =
        "{\"call\":\"hincrby\",\"tb\":\"%1$s\",\"key\":\"line\",\"val\":1,\"idempotency-key\":\"%1$s-line\"}\n"
            .formatted(table);
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(send(request(increment("own")).header(KEY, table)).body()).isEqualTo("1");
      assertThat(post("/batch", line).body()).startsWith("{\"status\":200");
    }
    assertThat(List.of(count("own"), count("line"))).containsOnly("1");
  }

  private void largeRequestsAndStreamsPass() throws Exception {
    String target = "/hset?tb=" + table + "&key=" + "k".repeat(15_000);
    assertThat(post(target, "v".repeat(2 << 20)).statusCode()).isEqualTo(200);
    assertThat(get(target.replace("hset", "hdel")).statusCode()).isEqualTo(200);
    HttpRequest subscribe =
        request("/redis").POST(HttpRequest.BodyPublishers.ofString("SUBSCRIBE " + table)).build();
    try (Stream<String> open = client.send(subscribe, HttpResponse.BodyHandlers.ofLines()).body()) {
      assertThat(open.findFirst()).contains("*3");
    }
  }

  private void aLostResponseIsRetriedWithOneKey() throws Exception {
    relay.lose("key=lost");
    assertThat(get(increment("lost")).body()).isEqualTo("1");
    assertThat(relay.hasLost()).isTrue();
    assertThat(count("lost")).isEqualTo("1");
  }

  private void redisGetsNoKeyAndNoRetry() throws Exception {
    assertThat(post("/redis", "INCR " + table).body()).isEqualTo(":1\r\n");
    relay.lose("POST /redis");
    HttpRequest.Builder again =
        request("/redis").POST(HttpRequest.BodyPublishers.ofString("INCR " + table));
    try {
      assertThat(send(again).statusCode()).isEqualTo(502);
    } catch (IOException closed) {
      // HAProxy passes the end of a connection that was used before on to its client.
      assertThat(relay.hasLost()).isTrue();
    }
    // The connection may have ended before the command was committed.
    assertThat(post("/redis", "GET " + table).body()).isIn("$1\r\n1\r\n", "$1\r\n2\r\n");
    assertThat(send(again.header(KEY, table)).headers().firstValue("Error"))
        .contains("malformed-parameter:" + KEY);
  }

  private void theCommandLineRepeatsAfterTheProxysError() throws Exception {
    CommandsHere commands =
        new CommandsHere(
            Map.of("RAFTWOOD_ENDPOINTS", "127.0.0.1:" + port, "RAFTWOOD_TIMEOUT", "60"));
    relay.lose("key=command");
    commands.run("kv hash incr " + table + " command").ok();
    assertThat(relay.hasLost()).isTrue();
    assertThat(count("command")).isEqualTo("1");
    assertThat(commands.run("kv redis del " + table).ok()).isEqualTo("1\n");
    assertThat(commands.run("admin status").ok()).contains("data-0");
  }

  /** The relay stands for all three nodes, so that it sees every attempt. */
  private Process start(String program, Path binary) throws IOException {
    String settings =
        Files.readString(PAGE)
            .split("```" + program + "\n", 2)[1]
            .split("```", 2)[0]
            .replaceAll("n[123]:8082", relay.address())
            .replaceFirst(":?8080", "127.0.0.1:" + port);
    boolean nginx = program.equals("nginx");
    String file =
        Files.writeString(directory.resolve("conf"), nginx ? NGINX.formatted(settings) : settings)
            .toString();
    List<String> command =
        nginx
            ? List.of(binary.toString(), "-p", directory.toString(), "-c", file)
            : List.of(binary.toString(), "-db", "-f", file);
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("log").toFile())
        .start();
  }

  private String log() {
    try {
      return Files.readString(directory.resolve("log"));
    } catch (IOException e) {
      return e.toString();
    }
  }

  private String increment(String field) {
    return "/hincrby?tb=" + table + "&key=" + field + "&val=1";
  }

  private String count(String field) throws Exception {
    return get("/hget?consistency=linearizable&tb=" + table + "&key=" + field).body();
  }

  private HttpResponse<String> get(String target) throws IOException, InterruptedException {
    return send(request(target));
  }

  private HttpResponse<String> post(String target, String body) throws Exception {
    return send(request(target).POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private HttpRequest.Builder request(String target) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target)).timeout(LIMIT);
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }
}
