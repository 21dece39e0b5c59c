package io.raftwood.it;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/** An operator who changes nodes and placement of a cluster, by any node that answers. */
final class PlacementAdmin {
  private static final Duration LIMIT = Duration.ofSeconds(120);

  private final Cluster cluster;
  private final PlainHttp http;

  PlacementAdmin(Cluster cluster) {
    this.cluster = cluster;
    this.http = new PlainHttp(cluster);
  }

  /**
   * Asks for a change until a node takes it, and waits until all nodes know it. A refusal fails,
   * unless a node seems to be down.
   */
  void change(String path) {
    change(path, "");
  }

  /** Sends the request with a body. */
  void change(String path, String body) {
    StringBuilder said = new StringBuilder();
    AtomicReference<HttpReply> accepted = new AtomicReference<>();
    Await.until(
        path,
        LIMIT,
        () -> {
          HttpReply response = ask("POST", "/admin/" + path, body);
          said.append(response.status()).append(' ').append(error(response)).append("; ");
          // On a busy machine a node may not have been heard of for a moment.
          if (error(response).startsWith("change-refused")
              && !error(response).contains("is not up")) {
            throw new AssertionError(path + ": " + error(response));
          }
          accepted.set(response);
          return response.status() == 200;
        },
        said::toString);
    new Settling(cluster).awaitEpoch(JSON.parseObject(accepted.get().text()).getLong("epoch"));
  }

  /** How a change is answered by the first node that answers: status and error. */
  String response(String path, String body) throws IOException {
    HttpReply response = ask("POST", "/admin/" + path, body);
    return response.status() + " " + error(response);
  }

  private static String error(HttpReply response) {
    return response.header("Error").orElse("");
  }

  /** Waits until every group is as wanted. */
  void awaitSettled(String what) {
    Await.until(
        "settled: " + what,
        LIMIT,
        () -> groups().values().stream().allMatch(group -> group.getBooleanValue("settled")),
        () -> shown() + cluster.logs());
  }

  /** Waits until the first voter of every group leads it. */
  void awaitPreferredLeaders() {
    Await.until(
        "preferred leaders",
        LIMIT,
        () ->
            groups().values().stream()
                .allMatch(group -> voters(group).get(0).equals(group.getString("leader"))),
        () -> shown() + cluster.logs());
  }

  /** Waits until the cluster has {@code count} nodes. */
  void awaitNodes(int count) {
    Await.until(
        count + " nodes",
        LIMIT,
        () -> list("nodes").size() == count,
        () -> shown() + cluster.logs());
  }

  /** The groups by name. */
  Map<String, JSONObject> groups() throws IOException {
    Map<String, JSONObject> groups = new TreeMap<>();
    list("groups").forEach(group -> groups.put(group.getString("name"), group));
    return groups;
  }

  /** The wanted voters of {@code group}. */
  static List<String> voters(JSONObject group) {
    return group.getJSONObject("wanted").getList("voters", String.class);
  }

  /** The number of replicas that {@code group} should have. */
  static int replicas(JSONObject group) {
    JSONObject wanted = group.getJSONObject("wanted");
    return wanted.getJSONArray("voters").size() + wanted.getJSONArray("learners").size();
  }

  private List<JSONObject> list(String what) throws IOException {
    HttpReply response = ask("GET", "/admin/" + what, "");
    if (response.status() != 200) {
      throw new IOException(what + ": " + response.status());
    }
    return JSON.parseArray(response.text()).toList(JSONObject.class);
  }

  private String shown() {
    try {
      return list("nodes") + "\n" + groups().values() + "\n";
    } catch (IOException e) {
      return e + "\n";
    }
  }

  private HttpReply ask(String method, String target, String body) throws IOException {
    IOException last = new IOException("no node runs");
    for (int i = 0; i < cluster.size(); i++) {
      if (cluster.responding(i)) {
        try {
          return http.ask(i, method, target, "", body);
        } catch (IOException e) {
          last = e;
        }
      }
    }
    throw last;
  }
}
