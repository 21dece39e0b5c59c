package io.raftwood.cli;

import io.raftwood.cli.admin.StatusReport;
import io.raftwood.cli.client.ClusterView;
import io.raftwood.cli.client.ParallelRequests;
import io.raftwood.cli.node.NodeClient;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A lookup of a cluster's current members. Configuration files list only the initial nodes: they
 * are not edited when the membership changes.
 */
final class ClusterNodes {
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final int OK = 200;
  private static final int UNAUTHORIZED = 401;

  private ClusterNodes() {}

  /**
   * HTTP addresses by node name, from the newest cluster map among {@code endpoints}; empty if none
   * returns a map. Omits nodes that have never started.
   *
   * @param authorization called only if a node responds with 401
   */
  static Optional<Map<String, String>> of(
      NodeClient client, Collection<String> endpoints, Supplier<Optional<String>> authorization) {
    List<NodeClient.Response> responses = ask(client, endpoints, Optional.empty());
    if (responses.stream().anyMatch(response -> response.status() == UNAUTHORIZED)) {
      responses = ask(client, endpoints, authorization.get());
    }
    return responses.stream()
        .filter(response -> response.status() == OK)
        .map(NodeClient.Response::body)
        .filter(body -> ClusterView.of(body) != ClusterView.NONE)
        .map(StatusReport::parse)
        .max(Comparator.comparingLong(StatusReport::epoch))
        .map(ClusterNodes::addresses);
  }

  private static List<NodeClient.Response> ask(
      NodeClient client, Collection<String> endpoints, Optional<String> authorization) {
    NodeClient.Request request =
        new NodeClient.Request("GET", "/admin/status", authorization, new byte[0]);
    return ParallelRequests.ofAll(endpoints, LIMIT, one -> () -> client.ask(request, one, LIMIT))
        .values()
        .stream()
        .flatMap(said -> said.response().stream())
        .toList();
  }

  private static Map<String, String> addresses(StatusReport report) {
    Map<String, String> addresses = new LinkedHashMap<>();
    report.nodes().stream()
        .filter(node -> !node.state().equals("never-started"))
        .forEach(node -> addresses.put(node.name(), node.http()));
    return addresses;
  }
}
