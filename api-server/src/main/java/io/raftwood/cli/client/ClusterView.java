package io.raftwood.cli.client;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The completeness of a node's {@code /admin/status}. A node that has lost its disk or is
 * partitioned knows less than the others, so the most complete view is preferred.
 */
public enum ClusterView {
  /** The node has not joined a cluster, or its response is invalid. */
  NONE,
  /** The node has the cluster map, but sees no leader for some group. */
  WITHOUT_LEADER,
  /** The node has the cluster map, and every data group and {@code meta} has a leader. */
  COMPLETE;

  /** The age up to which a report counts as current; nodes report twice a second. */
  private static final long CURRENT_MILLIS = 3_000;

  /** Classifies the response body {@code status}. */
  public static ClusterView of(String status) {
    try {
      JSONObject root = JSON.parseObject(status);
      JSONObject map = root == null ? null : root.getJSONObject("cluster");
      return map == null ? NONE : of(root, map);
    } catch (JSONException e) {
      return NONE;
    }
  }

  private static ClusterView of(JSONObject status, JSONObject map) {
    Set<String> led =
        objects(status, "replicas").stream()
            .filter(replica -> isCurrent(replica) && "LEADER".equals(replica.getString("role")))
            .map(replica -> replica.getString("group"))
            .collect(Collectors.toSet());
    boolean all =
        objects(map, "groups").stream()
            .map(group -> group.getString("name"))
            .allMatch(name -> led.contains(name) || name.startsWith("cache-"));
    return all ? COMPLETE : WITHOUT_LEADER;
  }

  /** Whether the report of a node or replica is recent. */
  public static boolean isCurrent(JSONObject reported) {
    return reported.getLongValue("ageMillis") <= CURRENT_MILLIS;
  }

  private static List<JSONObject> objects(JSONObject parent, String name) {
    JSONArray array = parent.getJSONArray(name);
    return array == null ? List.of() : array.toList(JSONObject.class);
  }
}
