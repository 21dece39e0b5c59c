package io.raftwood.cli.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.MockNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code raftwood kv watch} with nodes that say what the test wants. */
class KvWatchTest {
  private static final String PROGRESS = "{\"op\":\"progress\",\"cursor\":\"c0\"}";
  private static final String ADA =
      "{\"op\":\"put\",\"kind\":\"key\",\"key\":\"dXNlcjox\",\"val\":\"QWRh\",\"ver\":4,"
          + "\"cursor\":\"c1\"}";
  private static final String EXPIRED =
      "{\"op\":\"del\",\"kind\":\"hash\",\"tb\":\"cart\",\"key\":\"/wA=\",\"why\":\"expired\","
          + "\"ver\":2,\"cursor\":\"c2\"}";
  private static final String SCORE =
      "{\"op\":\"put\",\"kind\":\"zset\",\"tb\":\"board\",\"key\":\"YW5u\",\"val\":\"60\","
          + "\"ver\":1,\"ttl\":9,\"cursor\":\"c3\"}";

  private final List<HttpServer> servers = new ArrayList<>();

  /** What nodes were asked for. */
  private final List<String> forms = new CopyOnWriteArrayList<>();

  @TempDir Path directory;

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @Test
  void printsARowForEachChangeAndEndsAtTheLimit() throws IOException {
    CliRun run = watch(node(PROGRESS, ADA, EXPIRED, SCORE, ADA), "--prefix", "a b", "--limit", "3");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.outLatin())
        .isEqualTo(
            "put\tkey\t\tuser:1\t4\tAda\n"
                + "expired\thash\tcart\t\u00ff\0\t2\t\n"
                + "put\tzset\tboard\tann\t1\t60\n");
    assertThat(forms).containsExactly("values=true&prefix=a%20b&from=now");
  }

  @Test
  void anEventOfARedisKeyHasColumnsOfItsOwn() throws IOException {
    String event =
        "{\"op\":\"put\",\"kind\":\"object\",\"key\":\"cQ==\",\"type\":\"list\","
            + "\"event\":\"lpush\",\"db\":1,\"cursor\":\"c1\"}";
    CliRun run = watch(node(event), "--kind", "object", "--db", "1", "--limit", "1");
    assertThat(run.out()).isEqualTo("lpush\tlist\t1\tq\n");
    assertThat(forms).containsExactly("values=true&db=1&kind=object&from=now");
    assertThat(watch(node(event), "-o", "json", "--limit", "1").out())
        .contains("\"key\":\"q\",\"db\":1,\"type\":\"list\",\"event\":\"lpush\"");
  }

  @Test
  void asJsonItTellsWhereToGoOn() throws IOException {
    String synced = "{\"op\":\"synced\",\"cursor\":\"s\"}";
    CliRun run = watch(node(PROGRESS, synced, EXPIRED), "-o", "json", "--limit", "1");
    assertThat(run.out())
        .isEqualTo(
            "{\"op\":\"synced\",\"cursor\":\"s\"}\n"
                + "{\"op\":\"del\",\"kind\":\"hash\",\"table\":\"cart\",\"keyBase64\":\"/wA=\","
                + "\"version\":2,\"why\":\"expired\",\"cursor\":\"c2\"}\n");
  }

  @Test
  void asJsonItTellsThatATransactionGoesOn() throws IOException {
    String first = EXPIRED.replace("\"cursor\"", "\"more\":true,\"cursor\"");
    CliRun run = watch(node(first), "-o", "json", "--limit", "1");
    assertThat(run.out()).endsWith("\"more\":true,\"cursor\":\"c2\"}\n");
  }

  @Test
  void theNextNodeGoesOnBehindTheLastLine() throws IOException {
    String ending = node(ADA);
    String broken = broken(EXPIRED);
    String last = node(SCORE);
    CliRun run =
        watch(String.join(",", nobody(), ending, broken, last), "--limit", "3", "board", "--tb=t");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out().lines()).hasSize(3);
    assertThat(forms)
        .containsExactly(
            "values=true&key=board&tb=t&from=now",
            "values=true&key=board&tb=t&from=c1",
            "values=true&key=board&tb=t&from=c2");
    assertThat(run.err())
        .contains("resuming at " + ending, "resuming at " + broken, "resuming at " + last);
  }

  @Test
  void saysThatChangesAreGone() throws IOException {
    String gone = "{\"op\":\"gone\",\"reason\":\"too-old\"}";
    CliRun during = watch(node(ADA, gone));
    assertThat(during.exitCode()).isEqualTo(1);
    assertThat(during.err()).contains("changes would be missing", "--from start");
    CliRun before = watch(refusing(410, "gone:other-cluster"), "--from", "c9");
    assertThat(before.exitCode()).isEqualTo(1);
    assertThat(before.err()).contains("another cluster").doesNotContain("--from c9");
  }

  @Test
  void whereNobodyListensItEndsAtOnce() throws IOException {
    CliRun run = watch(nobody(), "--timeout", "300");
    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.err()).contains("raftwood dev --detach");
  }

  @Test
  void whoLosesAllNodesIsToldWhereToGoOn() throws IOException {
    String passing = refusing(503, "not-ready");
    CliRun run = watch(passing, "--timeout", "1", "--from", "c7");
    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.err()).contains("not-ready", "--from c7");
  }

  @Test
  void aProgramRunsForEachChange() throws IOException {
    Path seen = directory.resolve("seen");
    String command =
        "cat >>"
            + seen
            + "; echo $RAFTWOOD_CHANGE_OP $RAFTWOOD_CHANGE_KEY=$RAFTWOOD_CHANGE_VALUE"
            + " $RAFTWOOD_CHANGE_WHY >>"
            + seen;
    CliRun run = watch(node(PROGRESS, ADA, EXPIRED), "--limit", "2", "--exec", command);
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out()).isEmpty();
    List<String> lines = Files.readAllLines(seen);
    assertThat(lines).hasSize(4).contains("put user:1=Ada", "del = expired");
    assertThat(lines.get(0)).startsWith("{\"op\":\"put\",\"kind\":\"key\",\"key\":\"user:1\"");
  }

  @Test
  void aChangeWhoseProgramFailsIsNotPassedOver() throws IOException {
    CliRun run = watch(node(ADA, EXPIRED), "--exec", "test $RAFTWOOD_CHANGE_OP = put");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("exit code 1", "--from c1");
  }

  @Test
  void refusesWhatContradictsItself() throws IOException {
    assertThat(watch(nobody(), "key", "--prefix", "k").exitCode()).isEqualTo(2);
    assertThat(watch(nobody(), "--limit", "0").exitCode()).isEqualTo(2);
    assertThat(forms).isEmpty();
  }

  private static CliRun watch(String endpoints, String... more) {
    String[] first = {"kv", "watch", "-e", endpoints};
    return CliRun.of(
        Stream.concat(Arrays.stream(first), Arrays.stream(more)).toArray(String[]::new));
  }

  /** Sends {@code lines} and ends the answer. */
  private String node(String... lines) throws IOException {
    return start(200, "", true, lines);
  }

  /** Sends {@code lines} and breaks off. */
  private String broken(String... lines) throws IOException {
    return start(200, "", false, lines);
  }

  private String refusing(int status, String error) throws IOException {
    return start(status, error, true);
  }

  private String start(int status, String error, boolean whole, String... lines)
      throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    MockNode.serve(
        server,
        "/livez",
        exchange -> {
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    MockNode.serve(
        server,
        "/watch",
        exchange -> {
          forms.add(
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.US_ASCII));
          if (!error.isEmpty()) {
            exchange.getResponseHeaders().add("Error", error);
          }
          byte[] body =
              Stream.of(lines)
                  .map(line -> line + "\n")
                  .reduce("", String::concat)
                  .getBytes(StandardCharsets.US_ASCII);
          // One byte more is announced than comes where the answer is to break off.
          exchange.sendResponseHeaders(status, whole ? body.length == 0 ? -1 : 0 : body.length + 1);
          exchange.getResponseBody().write(body);
          exchange.getResponseBody().flush();
          exchange.close();
        });
    server.start();
    servers.add(server);
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private static String nobody() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return "127.0.0.1:" + socket.getLocalPort();
    }
  }
}
