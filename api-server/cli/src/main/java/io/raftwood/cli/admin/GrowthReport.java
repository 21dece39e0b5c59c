package io.raftwood.cli.admin;

import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.client.ClusterStatus;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.node.TextTable;
import io.raftwood.server.config.Units;
import io.raftwood.server.response.GrowthResponse;
import io.raftwood.server.response.GrowthResponse.Group;
import io.raftwood.server.response.GrowthResponse.Replica;
import io.raftwood.server.response.GrowthResponse.Shard;
import java.util.List;
import java.util.stream.Stream;

/** A {@link GrowthResponse} as people read it. */
record GrowthReport(GrowthResponse response) {
  static GrowthReport fetch(ApiClient calls) {
    return parse(calls.get("/admin/growth"));
  }

  static GrowthReport parse(String body) {
    return new GrowthReport(ResponseBody.read(body, GrowthResponse.class));
  }

  /** The lines for {@code admin status}. */
  static List<String> remarks(ClusterStatus status, ApiClient calls) {
    if (!status.response().growing().orElse(false)) {
      return List.of();
    }
    try {
      GrowthReport report = fetch(calls);
      return Stream.concat(
              Stream.of("growth: " + report.progress() + report.details()),
              report.response.steps().stream().map(step -> "  " + step))
          .toList();
    } catch (CommandFailedException e) {
      return List.of("growth: " + e.getMessage());
    }
  }

  /** The planned steps and the resulting groups. */
  String plan() {
    TextTable table = new TextTable("SLOTS", "SIZE", "VOTERS", "PINNED DATABASES");
    List<Shard> present = response.groups().stream().map(Group::shard).toList();
    for (Shard shard : response.goal().orElse(present)) {
      table.add(
          shard.firstSlot() + ".." + shard.endSlot(),
          Units.roundBytes(shard.bytes()),
          PlacementClient.names(shard.voters()),
          PlacementClient.names(shard.databases()));
    }
    List<String> steps = response.steps();
    return table
        + "\n"
        + (steps.isEmpty() ? "no splits or moves are planned" : String.join("\n", steps));
  }

  /** {@code 3 steps left; data-1 is trimming on n2}. */
  String progress() {
    int left = response.steps().size();
    return response.done()
        ? "done"
        : left
            + (left == 1 ? " step" : " steps")
            + " left; "
            + (response.blocked() ? "blocked: " : "")
            + response.waitingFor().orElse("-");
  }

  /** The progress of counts, trims and copies, to be appended to {@link #progress}. */
  String details() {
    StringBuilder text = new StringBuilder();
    for (Group group : response.groups()) {
      long rows = 0;
      for (Replica replica : group.replicas()) {
        rows = Math.max(rows, replica.sweptRows());
        replica
            .copy()
            .map(StatusReport::progress)
            .ifPresent(copy -> text.append("; " + replica.node() + " " + copy));
      }
      if (rows > 0) {
        text.append("; " + group.name() + " has examined " + rows + " rows");
      }
    }
    return text.toString();
  }
}
