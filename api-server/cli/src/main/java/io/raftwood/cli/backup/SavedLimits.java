package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ClusterStatus;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Retry;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import java.util.List;
import java.util.Set;

/** Carries the size limits of databases through a backup's manifest. */
record SavedLimits(CommandSession session) {
  static final String SET_PATH = "/admin/databases/limit";

  private static final String FIELD = "limits";
  private static final String DATABASE = "database";
  private static final String LIMIT = "limit";
  private static final String POLICY = "policy";

  /** How a cluster responds that is too old for limits. */
  private static final Set<String> TOO_OLD = Set.of("unknown-path", "level-too-low");

  void save(JSONObject manifest) {
    manifest.put(FIELD, present());
  }

  /** Sets the saved limits of the databases that have none; warns of those that are refused. */
  void restore(JSONObject manifest) {
    List<JSONObject> saved = ClusterStatus.objects(manifest, FIELD);
    if (saved.isEmpty()) {
      return;
    }
    List<Integer> limited = present().stream().map(limit -> limit.getInteger(DATABASE)).toList();
    saved.stream()
        .filter(limit -> !limited.contains(limit.getInteger(DATABASE)))
        .forEach(this::set);
  }

  private void set(JSONObject limit) {
    try {
      session.send(
          ApiRequest.post(SET_PATH, Target.CLUSTER, Retry.SEQUENTIAL)
              .with(DATABASE, limit.getIntValue(DATABASE))
              .with(LIMIT, limit.getLongValue(LIMIT))
              .with(POLICY, limit.getString(POLICY))
              .with("force", "true"));
    } catch (CommandFailedException e) {
      if (!isRefusal(e)) {
        throw e;
      }
      session.warn(
          "raftwood: warning: the limit of database %s is not restored: %s"
              .formatted(limit.get(DATABASE), e.reason()));
    }
  }

  /** Whether the cluster is too old for a setting, or does not take it. */
  static boolean isRefusal(CommandFailedException failure) {
    return TOO_OLD.contains(failure.token()) || failure.token().equals("change-refused");
  }

  private List<JSONObject> present() {
    try {
      String listing = session.send(ApiRequest.read("/admin/databases", Target.CLUSTER)).text();
      return ClusterStatus.objects(JSON.parseObject(listing), "databases").stream()
          .filter(one -> one.getLongValue(LIMIT) > 0)
          .map(
              one ->
                  JSONObject.of(
                      DATABASE, one.get(DATABASE), LIMIT, one.get(LIMIT), POLICY, one.get(POLICY)))
          .toList();
    } catch (CommandFailedException e) {
      if (TOO_OLD.contains(e.token())) {
        return List.of();
      }
      throw e;
    }
  }
}
