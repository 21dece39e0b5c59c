package io.raftwood.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Test;

class ApiClientTest {
  private static final Identity NOBODY = new Identity(Optional.empty(), Encryption.none());
  private static final Target TARGET = new Target("the cluster", "reading", "listing");
  private static final ApiRefusals NONE =
      (request, reply) -> new CommandFailedException(ExitCode.FAILED, reply.error());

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
