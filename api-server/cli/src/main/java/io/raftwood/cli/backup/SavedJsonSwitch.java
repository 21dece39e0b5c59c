package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Retry;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;

/** Carries the switch for JSON through a backup's manifest. One that lacks it means off. */
record SavedJsonSwitch(CommandSession session) {
  static final String PATH = "/admin/json";

  private static final String FIELD = "json";

  void save(JSONObject manifest) {
    if (isOn()) {
      manifest.put(FIELD, true);
    }
  }

  /** A cluster that is too old for JSON has it off, and the backup has no documents then. */
  void restore(JSONObject manifest) {
    boolean wanted = manifest.getBooleanValue(FIELD);
    if (wanted == isOn()) {
      return;
    }
    try {
      session.send(
          ApiRequest.post(PATH + (wanted ? "/on" : "/off"), Target.CLUSTER, Retry.SEQUENTIAL));
      session.warn(
          "raftwood: JSON is turned %s, as in the backup".formatted(wanted ? "on" : "off"));
    } catch (CommandFailedException e) {
      if (!SavedLimits.isRefusal(e)) {
        throw e;
      }
      session.warn("raftwood: warning: JSON stays off: " + e.reason());
    }
  }

  private boolean isOn() {
    try {
      String status = session.send(ApiRequest.read(PATH, Target.CLUSTER)).text();
      return JSON.parseObject(status).getBooleanValue("on");
    } catch (CommandFailedException e) {
      if (SavedLimits.isRefusal(e)) {
        return false;
      }
      throw e;
    }
  }
}
