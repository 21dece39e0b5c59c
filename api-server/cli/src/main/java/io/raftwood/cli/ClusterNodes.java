package io.raftwood.cli;

import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.ClusterStatus;
import io.raftwood.cli.client.Identity;
import io.raftwood.cli.client.NodeClient;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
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
    List<ApiResponse> responses = client.sendToEach(endpoints, LIMIT, one -> ClusterStatus.REQUEST);
    if (responses.stream().anyMatch(response -> response.status() == UNAUTHORIZED)) {
      Identity user = new Identity(authorization.get(), client.identity().encryption());
      responses = new NodeClient(user).sendToEach(endpoints, LIMIT, one -> ClusterStatus.REQUEST);
    }
    return responses.stream()
        .filter(
            response -> response.ok() && ClusterStatus.view(response) != ClusterStatus.View.NONE)
        .map(response -> ClusterStatus.parse(response.text()))
        .max(Comparator.comparingLong(status -> status.cluster().epoch()))
        .map(status -> status.addresses(node -> !node.state().equals("never-started")));
  }
}
