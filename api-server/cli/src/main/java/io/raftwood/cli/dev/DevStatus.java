package io.raftwood.cli.dev;

import io.raftwood.cli.admin.StatusReport;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.ClusterStatus;
import io.raftwood.cli.client.NodeClient;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.Pause;
import io.raftwood.cli.node.TextTable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;

/** What the nodes of a development cluster say of themselves. */
record DevStatus(List<DevNode> nodes, NodeClient client) {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Duration POLL = Duration.ofMillis(200);
  private static final String FIRST_GROUP = "data-0";

  TextTable table() {
    TextTable table = new TextTable("NODE", "HTTP", "PID", "STATE", "ROLE", "DATA");
    nodes.stream().gather(Gatherers.mapConcurrent(nodes.size(), this::row)).forEach(table::add);
    return table;
  }

  private Object[] row(DevNode node) {
    return new Object[] {
      node.name(), node.node().http(), pid(node), state(node), role(node), node.dataDir()
    };
  }

  boolean allReady() {
    return nodes.stream().allMatch(node -> state(node).equals("ready"));
  }

  /** Whether the nodes refuse this client. */
  boolean needsLogin() {
    return nodes.stream()
        .flatMap(node -> ask(node).stream())
        .limit(1)
        .anyMatch(response -> response.status() == 401 || response.status() == 403);
  }

  /**
   * The leader of the first data group. Waits for an election while a majority runs.
   *
   * @throws CommandFailedException if there is none, or the nodes do not tell
   */
  DevNode leader(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      Optional<DevNode> leader = nodes.stream().filter(this::leads).findFirst();
      if (leader.isPresent()) {
        return leader.get();
      }
      if (needsLogin()) {
        throw new CommandFailedException(
            ExitCode.FAILED,
            "to find the leader, set RAFTWOOD_USER and RAFTWOOD_PASSWORD to those of an admin");
      }
      long running = nodes.stream().filter(node -> DevProcesses.running(node).isPresent()).count();
      if (running <= nodes.size() / 2 || System.nanoTime() - deadline > 0) {
        throw new CommandFailedException(
            ExitCode.UNAVAILABLE, FIRST_GROUP + " has no leader; see 'raftwood dev status'");
      }
      Pause.of(POLL);
    }
  }

  static String pid(DevNode node) {
    return DevProcesses.running(node).map(process -> Long.toString(process.pid())).orElse("-");
  }

  private String state(DevNode node) {
    if (DevProcesses.running(node).isEmpty()) {
      return "down";
    }
    try {
      int status = client.get(node.node().http().toString(), "/readyz", TIMEOUT).status();
      return status == 200 ? "ready" : "not ready";
    } catch (IOException e) {
      return "no response";
    }
  }

  private String role(DevNode node) {
    return report(node).map(report -> report.roleOf(node.name())).orElse("-");
  }

  private boolean leads(DevNode node) {
    return report(node).stream()
        .flatMap(report -> report.status().response().replicas().stream())
        .filter(replica -> replica.node().equals(node.name()))
        .anyMatch(replica ->
            replica.group().equals(FIRST_GROUP) && ClusterStatus.role(replica).equals("leader"));
  }

  private Optional<StatusReport> report(DevNode node) {
    try {
      return ask(node)
          .filter(response -> response.status() == 200)
          .map(response -> StatusReport.parse(response.text()));
    } catch (CommandFailedException e) {
      return Optional.empty();
    }
  }

  private Optional<ApiResponse> ask(DevNode node) {
    // Another program may have the port of a node that is down, and must not get the password.
    if (DevProcesses.running(node).isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          client.send(node.node().http().toString(), ClusterStatus.REQUEST, TIMEOUT));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
