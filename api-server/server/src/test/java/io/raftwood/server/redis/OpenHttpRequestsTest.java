package io.raftwood.server.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.InMemoryBlocking;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Roles and memory of {@code POST /redis} with commands that wait. */
class OpenHttpRequestsTest {
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final InMemoryBlocking cluster = new InMemoryBlocking(true);
  private final TestRedis server;

  OpenHttpRequestsTest() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    server = new TestRedis(TestServer.settings().with(access), TestBackend.of(cluster, "n2"));
    server.http.user("root", "p", Role.values());
    server.http.user("anna", "p", Role.READ, Role.WRITE);
    server.http.user("reader", "p", Role.READ);
    server.http.user("writer", "p", Role.WRITE);
  }

  @AfterEach
  void stop() {
    server.close();
    cluster.close();
  }

  private HttpRequest request(String user, String query, String commands) {
    String login = Base64.getEncoder().encodeToString((user + ":p").getBytes(UTF_8));
    return HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + server.http.port() + "/redis" + query))
        .header("Authorization", "Basic " + login)
        .POST(HttpRequest.BodyPublishers.ofString(commands))
        .build();
  }

  private CompletableFuture<String> start(String user, String query, String commands) {
    return CLIENT
        .sendAsync(request(user, query, commands), HttpResponse.BodyHandlers.ofString())
        .thenApply(HttpResponse::body)
        .orTimeout(1, TimeUnit.MINUTES);
  }

  private String run(String user, String commands) {
    return start(user, "", commands).join();
  }

  private void awaitBlocked() {
    TestServer.await(
        "a client is blocked", () -> run("root", "INFO clients").contains("blocked_clients:1"));
  }

  @Test
  void aReadOnlyRequestUnblocksNobody() throws IOException {
    try (RespClient worker = server.connect()) {
      worker.ask("AUTH", "anna", "p");
      String unblock = "CLIENT UNBLOCK " + worker.ask("CLIENT", "ID").substring(1);
      worker.send(RespClient.request("BLPOP", "q", "0"));
      awaitBlocked();

      assertThat(start("anna", "?readonly=true", unblock).join()).startsWith("-NOPERM ");
      assertThat(run("anna", unblock)).isEqualTo(":1\r\n");
    }
  }

  @Test
  void aWaitEndsWithTheRoleOfAUserWhoLoggedInWithinTheRequest() {
    CompletableFuture<String> replies = start("reader", "", "AUTH anna p\nBLPOP q 0");
    awaitBlocked();

    server.http.user("anna", "p", Role.READ);

    assertThat(replies.join()).startsWith("+OK\r\n-NOPERM ");
  }

  @Test
  void aResponseIsCutOffWithItsPassword() {
    CompletableFuture<String> replies = start("anna", "", "PING\nBLPOP q 0\nSET k v");
    awaitBlocked();
    server.http.user("anna", "other", Role.READ, Role.WRITE);
    assertThatThrownBy(replies::join).hasCauseInstanceOf(IOException.class);
    assertThat(run("root", "EXISTS k")).isEqualTo(":0\r\n");
  }

  @Test
  void aSubscriberHoldsNoMemoryForCommandsThatAreDone() throws Exception {
    String commands = ("EXISTS " + "k".repeat(500) + "\n").repeat(500) + "SUBSCRIBE +sdown";
    try (Stream<String> body =
        CLIENT.send(request("reader", "", commands), HttpResponse.BodyHandlers.ofLines()).body()) {
      Iterator<String> lines = body.iterator();
      String line = "";
      while (!line.equals("+sdown")) {
        line = lines.next();
      }
      TestServer.await("all memory is back", () -> server.http.shared().budget().used() == 0);
    }
  }

  @Test
  void whatTakesAnElementNeedsBothRoles() {
    run("root", "RPUSH q a\nZADD z 1 a\nXADD s 1-1 f v\nXGROUP CREATE s g 0");
    String commands =
        """
        LPOP q
        BLPOP q 0
        BLMPOP 0 1 q LEFT
        LMOVE q r LEFT LEFT
        BRPOPLPUSH q r 0
        BZPOPMIN z 0
        XREADGROUP GROUP g c STREAMS s >
        XREADGROUP GROUP g c BLOCK 0 STREAMS s >
        XCLAIM s g c 0 1-1
        XAUTOCLAIM s g c 0 0
        """;
    assertRefused(
        "reader", commands + "PUBLISH c m\nSPUBLISH c m\nXACK s g 1-1\nXGROUP DESTROY s g");
    assertRefused(
        "writer",
        commands
            + "XREAD BLOCK 0 STREAMS s 0\nXINFO STREAM s\nXPENDING s g\nSORT q ALPHA\nLPOS q a\n"
            + "SUBSCRIBE c\nPSUBSCRIBE __key*\nPUBSUB CHANNELS");
  }

  private void assertRefused(String user, String commands) {
    for (String command : commands.lines().toList()) {
      assertThat(run(user, command)).as(user + ": " + command).startsWith("-NOPERM ");
    }
  }
}
