package io.raftwood.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.MockNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two of three disks are lost: who has the data speaks for the cluster, wherever it is listed. */
class SurvivorTest {
  private static final String EMPTY = "{\"alarms\": [], \"replicas\": []}";
  private static final String SURVIVOR =
      """
      {"cluster": {"id": "abc", "epoch": 4,
        "nodes": [{"name": "n1", "http": "h:1"}, {"name": "n2", "http": "h:2"},
          {"name": "n3", "http": "h:3", "ageMillis": 0, "state": "up"}],
        "groups": [
          {"name": "data-0", "firstSlot": 0, "endSlot": 1024, "voters": ["n1", "n2", "n3"]}]},
       "replicas": [
        {"node": "n3", "group": "data-0", "role": "FOLLOWER", "ageMillis": 0},
        {"node": "n1", "group": "data-0", "role": "LEADER", "ageMillis": 90000}]}
      """;

  @TempDir private Path directory;
  private final List<HttpServer> servers = new ArrayList<>();
  private String endpoints;

  @BeforeEach
  void start() throws IOException {
    endpoints = node(EMPTY) + "," + node(EMPTY) + "," + node(SURVIVOR);
  }

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @Test
  void statusIsTheSurvivorsAndNamesThoseWithoutACluster() {
    CliRun run = CliRun.of("admin", "status", "-e", endpoints);
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).startsWith("cluster abc, epoch 4");
    assertThat(run.err())
        .contains("nodes that belong to no cluster")
        .contains(endpoints.substring(0, endpoints.lastIndexOf(',')).replace(",", ", "));
  }

  @Test
  void backupAndExportNameTheSurvivor() {
    String file = directory.resolve("backup").toString();
    for (CliRun run :
        List.of(
            CliRun.of("backup", "save", file, "-e", endpoints),
            CliRun.of("export", "-", "-e", endpoints))) {
      assertThat(run.exitCode()).isEqualTo(3);
      assertThat(run.err())
          .contains("data-0 has no majority: of its voters n1, n2, n3 only n3 (h:3) is up");
    }
  }

  private String node(String status) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    MockNode.serve(
        server,
        "/admin/status",
        exchange -> {
          byte[] response = status.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, response.length);
          exchange.getResponseBody().write(response);
          exchange.close();
        });
    server.start();
    servers.add(server);
    return "127.0.0.1:" + server.getAddress().getPort();
  }
}
