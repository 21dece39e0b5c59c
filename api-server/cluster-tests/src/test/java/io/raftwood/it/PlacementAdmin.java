package io.raftwood.it;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** An operator who changes nodes and placement of a cluster, by any node that answers. */
public final class PlacementAdmin {
  private static final Duration LIMIT = Duration.ofSeconds(120);

  private final Cluster cluster;
  private final PlainHttp http;

  /** Of the last change. A node that has just restarted may still show an older cluster map. */
  private long epoch;

  public PlacementAdmin(Cluster cluster) {
    this.cluster = cluster;
    this.http = new PlainHttp(cluster);
  }

  /**
   * Asks for a change until a node takes it, and waits until all nodes know it. A refusal fails,
   * unless a node seems to be down, or an attempt of unknown outcome may have made the change.
   */
  public void change(String path) {
    change(path, "");
  }

  /** Sends the request with a body. */
  public void change(String path, String body) {
    StringBuilder said = new StringBuilder();
    AtomicBoolean inDoubt = new AtomicBoolean();
    Await.until(
        path,
        LIMIT,
        () -> {
          int node = listening();
          if (!inDoubt.get()) {
            epoch = cluster.status(node).epoch();
          }
          // Stays set if the connection breaks.
          boolean mayBeMade = inDoubt.getAndSet(true);
          HttpReply response = http.ask(node, "POST", "/admin/" + path, "", body);
          String error = error(response);
          inDoubt.set(mayBeMade || error.startsWith("outcome-unknown"));
          said.append(response.status()).append(' ').append(error).append("; ");
          if (response.status() == 200) {
            epoch = JSON.parseObject(response.text()).getLong("epoch");
            return true;
          }
          // On a busy machine a node may not have been heard of for a moment.
          if (!error.startsWith("change-refused") || error.contains("is not up")) {
            return false;
          }
          // A node catches up before it refuses, so its map has the change if that was made.
          long known = cluster.status(node).epoch();
          if (!mayBeMade || known <= epoch) {
            throw new AssertionError(path + ": " + said);
          }
          epoch = known;
          return true;
        },
        said::toString);
    new Settling(cluster).awaitEpoch(epoch);
  }

  /** How a change is answered by the first node that answers: status and error. */
  public String response(String path, String body) throws IOException {
    HttpReply response = http.ask(listening(), "POST", "/admin/" + path, "", body);
    return response.status() + " " + error(response);
  }

  private static String error(HttpReply response) {
    return response.header("Error").orElse("");
  }

  /** Waits until every group is as wanted. */
  public void awaitSettled(String what) {
    awaitAllGroups("settled: " + what, group -> group.getBooleanValue("settled"));
  }

  /** Waits until the first voter of every group leads it. */
  public void awaitPreferredLeaders() {
    awaitAllGroups(
        "preferred leaders", group -> voters(group).get(0).equals(group.getString("leader")));
  }

  /** At every running node: each judges the next change by the reports that have reached it. */
  private void awaitAllGroups(String what, Predicate<JSONObject> condition) {
    for (int node : running()) {
      Await.until(
          what + " at " + cluster.node(node).name(),
          LIMIT,
          () -> isCurrent(node) && list(node, "groups").stream().allMatch(condition),
          () -> shown() + cluster.logs());
    }
  }

  /** Waits until the cluster has {@code count} nodes. */
  public void awaitNodes(int count) {
    Await.until(
        count + " nodes",
        LIMIT,
        () -> list("nodes").size() == count,
        () -> shown() + cluster.logs());
  }

  /** The groups by name. */
  public Map<String, JSONObject> groups() throws IOException {
    Map<String, JSONObject> groups = new TreeMap<>();
    list("groups").forEach(group -> groups.put(group.getString("name"), group));
    return groups;
  }

  /** The wanted voters of {@code group}. */
  public static List<String> voters(JSONObject group) {
    return group.getJSONObject("wanted").getList("voters", String.class);
  }

  /** The number of replicas that {@code group} should have. */
  public static int replicas(JSONObject group) {
    JSONObject wanted = group.getJSONObject("wanted");
    return wanted.getJSONArray("voters").size() + wanted.getJSONArray("learners").size();
  }

  private List<JSONObject> list(String what) throws IOException {
    return list(listening(), what);
  }

  private List<JSONObject> list(int node, String what) throws IOException {
    HttpReply response = http.ask(node, "GET", "/admin/" + what, "", "");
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

  private int[] running() {
    return IntStream.range(0, cluster.size()).filter(cluster::responding).toArray();
  }

  private boolean isCurrent(int node) throws IOException {
    return cluster.status(node).epoch() >= epoch;
  }

  /** The first node that responds, and knows the last change. */
  private int listening() throws IOException {
    IOException last = new IOException("no running node has epoch " + epoch);
    for (int node : running()) {
      try {
        if (isCurrent(node)) {
          return node;
        }
      } catch (IOException e) {
        last = e;
      }
    }
    throw last;
  }
}
