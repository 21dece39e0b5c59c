package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ClusterStatus;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.client.Retry;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.server.response.DatabasesResponse;
import io.raftwood.server.response.JsonSwitchResponse;
import java.util.List;

/** Carries the size limits of databases and the switch for JSON through a backup's manifest. */
record SavedSettings(CommandSession session) {
  private static final String LIMIT_PATH = "/admin/databases/limit";
  private static final String JSON_PATH = "/admin/json";

  private static final String LIMITS = "limits";
  private static final String JSON_ON = "json";
  private static final String DATABASE = "database";
  private static final String LIMIT = "limit";
  private static final String POLICY = "policy";

  /** Whether {@code request} changes one of these settings. */
  static boolean isChange(ApiRequest request) {
    return request.path().equals(LIMIT_PATH) || request.path().startsWith(JSON_PATH);
  }

  void saveLimits(JSONObject manifest) {
    manifest.put(LIMITS, limits());
  }

  /** A manifest without the switch means off. */
  void saveJson(JSONObject manifest) {
    if (isJsonOn()) {
      manifest.put(JSON_ON, true);
    }
  }

  /** Warns of the settings that the cluster refuses. */
  void restore(JSONObject manifest) {
    restoreLimits(ClusterStatus.objects(manifest, LIMITS));
    restoreJson(manifest.getBooleanValue(JSON_ON));
  }

  /** Sets the limits of the databases that have none. */
  private void restoreLimits(List<JSONObject> saved) {
    if (saved.isEmpty()) {
      return;
    }
    List<Integer> limited = limits().stream().map(limit -> limit.getInteger(DATABASE)).toList();
    for (JSONObject limit : saved) {
      if (!limited.contains(limit.getInteger(DATABASE))) {
        change(
            post(LIMIT_PATH)
                .with(DATABASE, limit.getIntValue(DATABASE))
                .with(LIMIT, limit.getLongValue(LIMIT))
                .with(POLICY, limit.getString(POLICY))
                .with("force", "true"),
            "the limit of database " + limit.get(DATABASE) + " is not restored");
      }
    }
  }

  private void restoreJson(boolean on) {
    String wanted = on ? "on" : "off";
    if (on != isJsonOn()
        && change(post(JSON_PATH + "/" + wanted), "JSON stays " + (on ? "off" : "on"))) {
      session.warn("raftwood: JSON is turned " + wanted + ", as in the backup");
    }
  }

  /** Returns whether the cluster has made the change; warns with {@code otherwise} if not. */
  private boolean change(ApiRequest request, String otherwise) {
    try {
      session.send(request);
      return true;
    } catch (CommandFailedException e) {
      if (!e.token().equals("change-refused")) {
        throw e;
      }
      session.warn("raftwood: warning: " + otherwise + ": " + e.reason());
      return false;
    }
  }

  private List<JSONObject> limits() {
    return read("/admin/databases", DatabasesResponse.class).databases().stream()
        .filter(one -> one.limit() > 0)
        .map(one ->
            JSONObject.of(DATABASE, one.database(), LIMIT, one.limit(), POLICY, one.policy()))
        .toList();
  }

  private boolean isJsonOn() {
    return read(JSON_PATH, JsonSwitchResponse.class).on();
  }

  private <T extends Record> T read(String path, Class<T> type) {
    return ResponseBody.read(session.send(ApiRequest.read(path, Target.CLUSTER)).text(), type);
  }

  private static ApiRequest post(String path) {
    return ApiRequest.post(path, Target.CLUSTER, Retry.SEQUENTIAL);
  }
}
