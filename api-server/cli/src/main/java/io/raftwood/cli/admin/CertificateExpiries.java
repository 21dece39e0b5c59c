package io.raftwood.cli.admin;

import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.ClusterStatus;
import io.raftwood.cli.client.Identity;
import io.raftwood.cli.client.NodeClient;
import io.raftwood.cli.client.NodeEndpoints;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.client.transport.ParallelRequests;
import io.raftwood.server.response.StatusResponse;
import java.util.HashMap;
import java.util.Map;

/**
 * The expiry dates of the nodes' certificates. A node that has just started has not reported its
 * date to the others, so it is queried directly.
 */
final class CertificateExpiries {
  private static final int DATE_LENGTH = "2027-01-31".length();

  private CertificateExpiries() {}

  /**
   * Expiry dates by node name, omitting slow nodes. If {@code status} has no date, as from a node
   * without a certificate, no node is queried and the result is empty.
   */
  static Map<String, String> of(ClusterStatus status, AdminOptions options) {
    Map<String, String> ends = new HashMap<>();
    take(status, ends);
    if (ends.isEmpty() || ends.size() == status.cluster().nodes().size()) {
      return ends;
    }
    Map<String, String> addresses =
        status.addresses(node -> !ends.containsKey(node.identity().name()));
    Identity identity = options.identity();
    Map<String, String> urls;
    try {
      urls = NodeEndpoints.of(options.endpoints(), addresses, identity);
    } catch (CommandFailedException e) {
      return ends;
    }
    NodeClient client = new NodeClient(identity).ofAnyLevel();
    client
        .sendToEach(urls.values(), ParallelRequests.PATIENCE, url -> ClusterStatus.REQUEST)
        .stream()
        .filter(ApiResponse::ok)
        .forEach(response -> take(ClusterStatus.parse(response.text()), ends));
    return ends;
  }

  private static void take(ClusterStatus status, Map<String, String> ends) {
    for (StatusResponse.Node node : status.cluster().nodes()) {
      node.certificateExpires()
          .filter(time -> time.length() >= DATE_LENGTH)
          .ifPresent(time -> ends.put(node.identity().name(), time.substring(0, DATE_LENGTH)));
    }
  }
}
