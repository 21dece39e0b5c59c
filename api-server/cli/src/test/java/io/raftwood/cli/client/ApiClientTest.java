package io.raftwood.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.MockLevel;
import io.raftwood.cli.MockNode;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.client.transport.Retry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApiClientTest {
  private static final Identity NOBODY = new Identity(Optional.empty(), Encryption.none());
  private static final Target TARGET = new Target("the cluster", "reading", "listing");
  private static final ApiRefusals NONE =
      (request, reply) -> new CommandFailedException(ExitCode.FAILED, reply.error());
  private static final ApiRequest WRITE = ApiRequest.write("/put", TARGET, "key");
  private static final String LOST = "";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "forbidden:write",
        "level-too-low:10",
        "unknown-path",
        "too-long:body",
        "internal-fault"
      })
  void aRefusalAfterALostResponseLeavesAWriteUnknown(String error) throws IOException {
    assertThat(failure(WRITE, LOST, error).exitCode()).isEqualTo(ExitCode.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "not-found",
        "version-conflict",
        "precondition-failed",
        "wrong-kind",
        "not-a-number",
        "out-of-range",
        "no-expiry",
        "no-such-tree",
        "no-such-node",
        "compare-failed",
        "call-refused:line 2: wrong-kind",
        "idempotency-key-reused",
        "not-empty",
        "too-long:answers",
        "too-long:value exceeds the limit of the database"
      })
  void whatApplyHasDecidedSettlesALostAttempt(String error) throws IOException {
    CommandFailedException failure = failure(WRITE, LOST, error);
    assertThat(failure.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(failure).hasMessage(error);
  }

  @Test
  void aDelayedPasswordIsWaitedForButNotAPeerThatIsDown() throws IOException {
    assertThat(failure(WRITE, "password-delayed:1 s", "not-found")).hasMessage("not-found");
    assertThat(failure(ApiRequest.read("/stat", TARGET), "node-unavailable", "not-found"))
        .hasMessage("node-unavailable");
  }

  /** How {@code request} ends at a node that responds with these errors, and repeats the last. */
  private static CommandFailedException failure(ApiRequest request, String... errors)
      throws IOException {
    AtomicInteger next = new AtomicInteger();
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    MockNode.serve(
        node,
        request.path(),
        exchange -> {
          String error = errors[Math.min(next.getAndIncrement(), errors.length - 1)];
          if (!error.equals(LOST)) {
            exchange.getResponseHeaders().set("Error", error);
            exchange.sendResponseHeaders(404, -1);
          }
          exchange.close();
        });
    MockLevel.serve(node);
    node.start();
    try {
      List<String> endpoints = List.of("127.0.0.1:" + node.getAddress().getPort());
      ApiClient client =
          new ApiClient(endpoints, NOBODY, new DataFailover(Duration.ofSeconds(30), NONE));
      return catchThrowableOfType(CommandFailedException.class, () -> client.send(request));
    } finally {
      node.stop(0);
    }
  }

  /** Late, a frozen node would write it over what came after. */
  @Test
  void whatHasNoKeyGoesOnlyToANodeThatAnswers() throws IOException {
    List<String> seen = new CopyOnWriteArrayList<>();
    InetAddress here = InetAddress.getByName("127.0.0.1");
    HttpServer node = HttpServer.create(new InetSocketAddress(here, 0), 0);
    MockNode.serve(
        node,
        "/",
        exchange -> {
          seen.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    MockLevel.serve(node);
    node.start();
    try (ServerSocket silent = new ServerSocket(0, 50, here)) {
      String good = "127.0.0.1:" + node.getAddress().getPort();
      List<String> endpoints = List.of("127.0.0.1:" + silent.getLocalPort(), good);
      ApiClient client =
          new ApiClient(endpoints, NOBODY, new DataFailover(Duration.ofSeconds(6), NONE));
      ApiRequest order =
          ApiRequest.post("/admin/import", TARGET, Retry.SEQUENTIAL).withBody(Bytes.utf8("items"));
      assertThat(client.send(order).endpoint()).isEqualTo(good);
    } finally {
      node.stop(0);
    }
    assertThat(seen).containsExactly("GET /livez", "POST /admin/import");
  }
}
