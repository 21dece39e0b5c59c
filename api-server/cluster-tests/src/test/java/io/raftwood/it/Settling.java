package io.raftwood.it;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.level.FeatureLevel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Waits for what still changes in a cluster whose nodes are ready. A node that asks for credentials
 * shows none of it, and is left out.
 */
record Settling(Cluster cluster) {
  private static final int UNAUTHORIZED = 401;

  /**
   * Waits until all running nodes have the same cluster map and feature level, each replica has
   * stored its time lag, and each node sees every group placed, and led by its preferred leader.
   */
  void awaitSettled() {
    await("the cluster is settled", this::unsettled);
  }

  /** Waits until every running member has the cluster map of {@code epoch}, or a later one. */
  void awaitEpoch(long epoch) {
    await("all nodes have epoch " + epoch, () -> behind(epoch));
  }

  private interface Survey {
    List<String> obstacles() throws IOException;
  }

  private void await(String what, Survey survey) {
    AtomicReference<List<String>> last = new AtomicReference<>(List.of());
    Await.until(
        what,
        Cluster.READY_LIMIT,
        () -> {
          last.set(survey.obstacles());
          return last.get().isEmpty();
        },
        () -> last.get() + "\n" + cluster.logs());
  }

  private List<String> behind(long epoch) throws IOException {
    Map<Integer, ClusterStatus> statuses = statuses();
    List<String> behind = new ArrayList<>();
    statuses.forEach((node, status) -> {
      String name = cluster.node(node).name();
      // A node that was removed is not told of later maps.
      boolean removed =
          statuses.values().stream().anyMatch(s -> s.epoch() >= epoch && !s.hasMember(name));
      if (status.epoch() < epoch && !removed) {
        behind.add(name + " has epoch " + status.epoch());
      }
    });
    return behind;
  }

  private List<String> unsettled() throws IOException {
    Map<Integer, ClusterStatus> statuses = statuses();
    List<String> versions =
        statuses.values().stream()
            .map(status -> "epoch " + status.epoch() + ", level " + status.featureLevel())
            .distinct()
            .toList();
    if (versions.size() > 1) {
      return versions;
    }
    List<String> obstacles = new ArrayList<>();
    for (int node : statuses.keySet()) {
      obstacles.addAll(unplaced(node));
      if (obstacles.isEmpty()) {
        obstacles.addAll(withoutTimeLag(node, statuses.get(node)));
      }
    }
    return obstacles;
  }

  private List<String> unplaced(int node) throws IOException {
    return JSON.parseArray(get(node, "/admin/groups").text()).toList(JSONObject.class).stream()
        .filter(group -> !group.getBooleanValue("settled") || !hasItsLeader(group))
        .map(group -> cluster.node(node).name() + " sees " + group)
        .toList();
  }

  private boolean hasItsLeader(JSONObject group) {
    return cluster.spec().prefersLeaders()
        ? PlacementAdmin.voters(group).get(0).equals(group.getString("leader"))
        : group.containsKey("leader");
  }

  private List<String> withoutTimeLag(int node, ClusterStatus status) throws IOException {
    if (status.featureLevel() < FeatureLevel.RELEASE_1_0) {
      return List.of();
    }
    String name = cluster.node(node).name();
    String metrics = get(node, "/metrics").text();
    return status.groupsOn(name).stream()
        .filter(group -> !metrics.contains("raftwood_time_lag_seconds{group=\"" + group + '"'))
        .map(group -> name + " has no time lag of " + group)
        .toList();
  }

  private Map<Integer, ClusterStatus> statuses() throws IOException {
    Map<Integer, ClusterStatus> statuses = new TreeMap<>();
    for (int node = 0; node < cluster.size(); node++) {
      if (cluster.responding(node)) {
        HttpReply reply = get(node, "/admin/status");
        if (reply.status() != UNAUTHORIZED) {
          statuses.put(node, ClusterStatus.parse(reply.text()));
        }
      }
    }
    return statuses;
  }

  private HttpReply get(int node, String target) throws IOException {
    HttpReply reply = new PlainHttp(cluster).ask(node, "GET", target, "", "");
    if (reply.status() != 200 && reply.status() != UNAUTHORIZED) {
      throw new IOException(target + " answered " + reply.status() + " " + reply.text());
    }
    return reply;
  }
}
