package io.raftwood.cli.admin;

import io.raftwood.admin.GroupCheck.ReplicaHash;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.TextTable;
import io.raftwood.server.response.CheckResponse;
import java.util.List;

/** The response of {@code POST /admin/check} as people read it. */
record CheckReport(List<CheckResponse> groups) {
  TextTable table() {
    TextTable table = new TextTable("GROUP", "NODE", "ROWS", "HASH", "VERDICT");
    for (CheckResponse group : groups) {
      String verdict = differs(group) ? "UNEQUAL" : "equal";
      for (ReplicaHash replica : group.replicas()) {
        table.add(
            group.group(),
            replica.node(),
            replica.rows(),
            replica.hash().orElse("-"),
            replica.hash().isEmpty() ? "unknown: " + replica.detail() : verdict);
      }
    }
    return table;
  }

  /** The exit code: 1 when replicas differ, 3 when one did not respond or there is none, else 0. */
  int exitCode() {
    if (groups.stream().anyMatch(CheckReport::differs)) {
      return ExitCode.FAILED;
    }
    List<ReplicaHash> all = groups.stream().flatMap(group -> group.replicas().stream()).toList();
    boolean incomplete = all.isEmpty() || all.stream().anyMatch(ReplicaHash::isMissing);
    return incomplete ? ExitCode.UNAVAILABLE : ExitCode.OK;
  }

  private static boolean differs(CheckResponse group) {
    return group.replicas().stream().flatMap(one -> one.hash().stream()).distinct().count() > 1;
  }
}
