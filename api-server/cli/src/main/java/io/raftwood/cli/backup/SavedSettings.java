package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.backup.DatabaseLimits.Limit;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ClusterStatus;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.Gaps;
import io.raftwood.client.transport.Retry;
import io.raftwood.server.response.JsonSwitchResponse;
import java.util.List;

/** Carries the size limits of databases and the switch for JSON through a backup's manifest. */
record SavedSettings(CommandSession session) {

  private static final String JSON_PATH = "/admin/json";

  private static final String LIMITS = "limits";
  private static final String JSON_ON = "json";

  /** Whether {@code request} changes one of these settings. */
  static boolean isChange(ApiRequest request) {
    return request.path().equals(DatabaseLimits.PATH) || request.path().startsWith(JSON_PATH);
  }

  void saveLimits(JSONObject manifest) {
    manifest.put(LIMITS, new DatabaseLimits(session).all().stream().map(Limit::json).toList());
  }

  static List<Limit> limitsOf(JSONObject manifest) {
    return ClusterStatus.objects(manifest, LIMITS).stream().map(Limit::of).toList();
  }

  /** A manifest without the switch means off. */
  void saveJson(JSONObject manifest) {
    if (isJsonOn()) {
      manifest.put(JSON_ON, true);
    }
  }

  /** Adds the settings that the cluster refuses to {@code gaps}. */
  void restore(JSONObject manifest, Gaps gaps) {
    restoreLimits(limitsOf(manifest), gaps);
    restoreJson(manifest.getBooleanValue(JSON_ON), gaps);
  }

  /** Sets the limits of the databases that have none. */
  private void restoreLimits(List<Limit> saved, Gaps gaps) {
    if (saved.isEmpty()) {
      return;
    }
    DatabaseLimits limits = new DatabaseLimits(session);
    List<Integer> limited = limits.all().stream().map(Limit::database).toList();
    saved.stream()
        .filter(limit -> !limited.contains(limit.database()))
        .forEach(limit -> limits.set(limit, /* force= */ true, gaps));
  }

  private void restoreJson(boolean on, Gaps gaps) {
    String wanted = on ? "on" : "off";
    ApiRequest request =
        ApiRequest.post(JSON_PATH + "/" + wanted, Target.CLUSTER, Retry.SEQUENTIAL);
    if (on != isJsonOn() && change(request, "that JSON is " + wanted, gaps)) {
      session.warn("raftwood: JSON is turned " + wanted + ", as in the backup");
    }
  }

  /** Returns whether the cluster has made the change; if not, {@code setting} is a gap. */
  boolean change(ApiRequest request, String setting, Gaps gaps) {
    try {
      session.send(request);
      return true;
    } catch (CommandFailedException e) {
      if (!e.token().equals("change-refused")) {
        throw e;
      }
      gaps.add(setting + ": " + e.reason());
      return false;
    }
  }

  private boolean isJsonOn() {
    String body = session.send(ApiRequest.read(JSON_PATH, Target.CLUSTER)).text();
    return ResponseBody.read(body, JsonSwitchResponse.class).on();
  }
}
