package io.raftwood.cli.client;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How much a node's {@code /admin/status} knows of the cluster. Nodes may differ: one that came
 * back with an empty disk, or that is cut off, is no witness while another one is.
 */
public enum ClusterView {
  /** The node has not joined a cluster, or did not say. */
  NONE,
  /** It has the cluster's map, but some group has no leader as far as it can see. */
  WITHOUT_LEADER,
  /** It has the map, and every group has a leader. */
  COMPLETE;

  /** What a node says is taken for how things are for so long; nodes report twice a second. */
  private static final long CURRENT_MILLIS = 3_000;

  /** The view that {@code status} shows, the body of an answer. */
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

  /** Whether what is said of a node or replica was reported a moment ago. */
  public static boolean isCurrent(JSONObject reported) {
    return reported.getLongValue("ageMillis") <= CURRENT_MILLIS;
  }

  private static List<JSONObject> objects(JSONObject parent, String name) {
    JSONArray array = parent.getJSONArray(name);
    return array == null ? List.of() : array.toList(JSONObject.class);
  }
}
