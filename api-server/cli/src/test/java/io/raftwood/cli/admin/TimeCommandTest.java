package io.raftwood.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.MockLevel;
import io.raftwood.cli.MockNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code admin time} against a fake node. */
class TimeCommandTest {
  private static final String LAGGING =
      """
      [{"group":"data-0","lagMillis":90061000,"ending":12,"endingExact":true},
       {"group":"data-1","lagMillis":20,"ending":30000,"endingExact":false}]\
      """;
  private static final String SILENT = "[{\"group\":\"data-0\",\"failure\":\"no leader\"}]";

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private volatile String look = LAGGING;
  private volatile String step = LAGGING;
  private HttpServer server;

  @BeforeEach
  void startServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    MockNode.serve(
        server,
        "/",
        exchange -> {
          requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
          String reply = exchange.getRequestMethod().equals("GET") ? look : step;
          byte[] body = reply.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    MockLevel.serve(server);
    server.start();
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  @Test
  void showsTheLagAndWhatAStepWouldEnd() {
    CliRun run = run();
    assertThat(run.exitCode()).isZero();
    assertThat(run.out().lines().map(line -> line.replaceAll(" +", " ")))
        .containsExactly("GROUP WOULD END LAG", "data-0 12 25h1m1s", "data-1 at least 30000 0s");
  }

  @Test
  void showsALeadWhereTheLeaderReportsOne() {
    look =
        """
        [{"group":"data-0","lagMillis":0,"leadMillis":28790000,"ending":0,"endingExact":true},
         {"group":"data-1","lagMillis":0,"ending":0,"endingExact":true}]\
        """;

    assertThat(run().out().lines().map(line -> line.replaceAll(" +", " ")))
        .containsExactly("GROUP WOULD END LAG LEAD", "data-0 0 0s 7h59m50s", "data-1 0 0s -");
  }

  @Test
  void saysHowManyRecordsEndAndStepsOnlyWhenThatIsConfirmed() {
    CliRun unconfirmed = run("step");
    assertThat(unconfirmed.exitCode()).isEqualTo(1);
    assertThat(unconfirmed.err()).contains("at least 30012 records will expire");
    assertThat(requests).containsExactly("GET /admin/time");
    CliRun run = run("step", "--yes");
    assertThat(run.exitCode()).isZero();
    assertThat(run.err()).contains("at least 30012 records will expire");
    assertThat(run.out()).contains("STEPPED", "25h1m1s");
    assertThat(requests).endsWith("GET /admin/time", "POST /admin/time/step");
  }

  @Test
  void aGroupWithoutAnAnswerIsNeverTakenForStepped() {
    step = SILENT;
    assertThat(run("step", "--yes").exitCode()).isEqualTo(6);
    look = SILENT;
    requests.clear();
    assertThat(run("step", "--yes").exitCode()).isEqualTo(3);
    assertThat(requests).containsExactly("GET /admin/time");
    assertThat(run().out()).contains("no leader");
  }

  private CliRun run(String... arguments) {
    String endpoint = "127.0.0.1:" + server.getAddress().getPort();
    return CliRun.of(
        Stream.of(List.of("admin", "time"), List.of(arguments), List.of("-e", endpoint))
            .flatMap(List::stream)
            .toArray(String[]::new));
  }
}
