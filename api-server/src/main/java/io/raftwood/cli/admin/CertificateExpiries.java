package io.raftwood.cli.admin;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.Identity;
import io.raftwood.cli.client.NodeEndpoints;
import io.raftwood.cli.client.ParallelRequests;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.node.NodeClient;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The expiry dates of the nodes' certificates. A node that runs an older release, or has just
 * started, has not reported its date to the others, so it is queried directly.
 */
final class CertificateExpiries {
  private static final int OK = 200;
  private static final String ANY_NODE = "certificateExpires";
  private static final int DATE_LENGTH = "2027-01-31".length();

  private CertificateExpiries() {}

  /**
   * Expiry dates by node name, omitting slow nodes. If {@code status} has no date, as from a node
   * without a certificate, no node is queried and the result is empty.
   */
  static Map<String, String> of(String status, AdminOptions options) {
    Map<String, String> ends = new HashMap<>();
    Map<String, String> addresses = new LinkedHashMap<>();
    take(status, ends, addresses);
    addresses.keySet().removeAll(ends.keySet());
    if (ends.isEmpty() || addresses.isEmpty()) {
      return ends;
    }
    Identity identity = options.identity();
    Map<String, String> urls;
    try {
      urls = NodeEndpoints.of(options.endpoints(), addresses, identity);
    } catch (CommandFailedException e) {
      return ends;
    }
    NodeClient client = new NodeClient(identity.encryption());
    NodeClient.Request request =
        new NodeClient.Request("GET", "/admin/status", identity.authorization(), new byte[0]);
    ParallelRequests.ofAll(
            urls.values(),
            ParallelRequests.PATIENCE,
            url -> () -> client.ask(request, url, ParallelRequests.PATIENCE))
        .values()
        .stream()
        .flatMap(said -> said.response().stream())
        .filter(response -> response.status() == OK)
        .forEach(response -> take(response.body(), ends, new HashMap<>()));
    return ends;
  }

  private static void take(String status, Map<String, String> ends, Map<String, String> addresses) {
    JSONObject cluster = JSON.parseObject(status).getJSONObject("cluster");
    JSONArray nodes = cluster == null ? null : cluster.getJSONArray("nodes");
    if (nodes == null) {
      return;
    }
    for (JSONObject node : nodes.toList(JSONObject.class)) {
      String name = node.getString("name");
      addresses.put(name, node.getString("http"));
      String end = node.getString(node.containsKey(ANY_NODE) ? ANY_NODE : "certificateEnds");
      if (end != null && end.length() >= DATE_LENGTH) {
        ends.put(name, end.substring(0, DATE_LENGTH));
      }
    }
  }
}
