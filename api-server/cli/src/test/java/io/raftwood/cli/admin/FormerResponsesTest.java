package io.raftwood.cli.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.MockNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The command line reads the responses of the last release, as {@code
 * api-server/test/former/record-responses} recorded them. {@code output.txt} has what that
 * release's command line prints for them.
 */
class FormerResponsesTest {
  private static final String RECORDINGS = "former/f0170776";

  private static final List<String> COMMANDS =
      """
      admin cache
      admin check
      admin config show n1
      admin databases
      admin databases limit 3 1MiB --policy allkeys-lru
      admin groups list
      admin groups place data-0 n1 n2 --force
      admin grow --dry-run
      admin guard
      admin hash-tags
      admin healing
      admin json
      admin level
      admin log-level --node n1
      admin nodes list
      admin slowlog --node n1
      admin snapshot
      admin status
      admin time
      admin time step --yes
      admin top
      admin top sizes
      user list
      """
          .lines()
          .toList();

  private HttpServer server;
  private volatile UnaryOperator<String> change = body -> body;

  @BeforeEach
  void startServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    MockNode.serve(
        server,
        "/admin/",
        exchange -> {
          String path =
              exchange
                  .getRequestURI()
                  .getPath()
                  .replace("plan/grow", "growth")
                  .replace("groups/place", "plan/groups/place");
          // Commands that ask each node find their addresses in the responses.
          String recorded = recorded(path + ".json").replace("127.0.0.1:19000", endpoint());
          byte[] body = change.apply(recorded).getBytes(UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  @Test
  void theOutputIsUnchanged() throws IOException {
    assertThat(output()).isEqualTo(recorded("/output.txt"));
  }

  @Test
  void unknownMembersAreIgnoredInTablesAndPassedOnAsJson() throws IOException {
    // The members of a map are names, and so never unknown.
    change =
        body ->
            body.replaceAll("(?<!\"(levels|groups)\":)\\{(?=\\s*\")", "{\"later\":{\"name\":[1]},");
    assertThat(output()).isEqualTo(recorded("/output.txt"));
    for (String command : COMMANDS) {
      assertThat(run(command + " -o json").out()).as(command).contains("\"later\"");
    }
  }

  private String output() {
    StringBuilder all = new StringBuilder();
    for (String command : COMMANDS) {
      CliRun run = run(command);
      all.append("$ " + command + "\n" + run.out() + run.err() + "exit " + run.exitCode() + "\n");
    }
    return all.toString().replace(endpoint(), "127.0.0.1:19000");
  }

  private CliRun run(String command) {
    return CliRun.of((command + " -e " + endpoint()).split(" ", 0));
  }

  private String endpoint() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private static String recorded(String file) throws IOException {
    try (InputStream in = FormerResponsesTest.class.getResourceAsStream(RECORDINGS + file)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
