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
 * When the nodes' certificates expire. A node that runs an older release, or has just started, has
 * not told the others: it is asked itself.
 */
final class CertificateExpiries {
  private static final int OK = 200;
  private static final String ANY_NODE = "certificateExpires";
  private static final int DATE_LENGTH = "2027-01-31".length();

  private CertificateExpiries() {}

  /**
   * Days by the nodes' names; empty if the node that gave {@code status} has no certificate, for
   * then nobody is asked. Who does not answer soon is left out.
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
