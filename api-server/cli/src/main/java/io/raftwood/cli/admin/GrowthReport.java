package io.raftwood.cli.admin;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.client.ClusterStatus;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.TextTable;
import io.raftwood.server.config.Units;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The response of {@code GET /admin/growth}. */
record GrowthReport(JSONObject json) {
  static GrowthReport fetch(ApiClient calls) {
    return parse(calls.get("/admin/growth"));
  }

  static GrowthReport parse(String body) {
    if (!JSON.isValidObject(body)) {
      throw new CommandFailedException(ExitCode.FAILED, "the node's response is not JSON");
    }
    return new GrowthReport(JSON.parseObject(body));
  }

  /** The lines for {@code admin status}. */
  static List<String> remarks(ClusterStatus status, ApiClient calls) {
    if (!status.growing()) {
      return List.of();
    }
    try {
      GrowthReport report = fetch(calls);
      return Stream.concat(
              Stream.of("growth: " + report.progress() + report.details()),
              report.steps().stream().map(step -> "  " + step))
          .toList();
    } catch (CommandFailedException e) {
      return List.of("growth: " + e.getMessage());
    }
  }

  long epoch() {
    return json.getLongValue("epoch");
  }

  boolean done() {
    return json.getBooleanValue("done");
  }

  boolean blocked() {
    return json.getBooleanValue("blocked");
  }

  /** The planned steps and the resulting groups. */
  String plan() {
    TextTable table = new TextTable("SLOTS", "SIZE", "VOTERS", "PINNED DATABASES");
    for (JSONObject group :
        ClusterStatus.objects(json, json.containsKey("goal") ? "goal" : "groups")) {
      table.add(
          group.getIntValue("firstSlot") + ".." + group.getIntValue("endSlot"),
          Units.roundBytes(group.getLongValue("bytes")),
          PlacementClient.names(group, "voters"),
          strings(group, "databases").isEmpty()
              ? "-"
              : String.join(",", strings(group, "databases")));
    }
    return table
        + "\n"
        + (steps().isEmpty() ? "no splits or moves are planned" : String.join("\n", steps()));
  }

  /** {@code 3 steps left; data-1 is trimming on n2}. */
  String progress() {
    int left = steps().size();
    return done()
        ? "done"
        : left
            + (left == 1 ? " step" : " steps")
            + " left; "
            + (blocked() ? "blocked: " : "")
            + json.getString("waitingFor");
  }

  /** The progress of counts, trims and copies, to be appended to {@link #progress}. */
  String details() {
    StringBuilder text = new StringBuilder();
    for (JSONObject group : ClusterStatus.objects(json, "groups")) {
      long rows = 0;
      for (JSONObject replica : ClusterStatus.objects(group, "replicas")) {
        rows = Math.max(rows, replica.getLongValue("sweptRows"));
        if (replica.containsKey("copy")) {
          text.append(
              "; "
                  + replica.getString("node")
                  + " "
                  + StatusReport.progress(replica.getJSONObject("copy")));
        }
      }
      if (rows > 0) {
        text.append("; " + group.getString("name") + " has examined " + rows + " rows");
      }
    }
    return text.toString();
  }

  List<String> warnings() {
    return strings(json, "warnings");
  }

  private List<String> steps() {
    return strings(json, "steps");
  }

  private static List<String> strings(JSONObject object, String field) {
    return Objects.requireNonNullElse(object.getList(field, String.class), List.of());
  }
}
