package io.raftwood.cli.admin;

import com.alibaba.fastjson2.JSONException;
import io.raftwood.cli.client.ClusterStatus;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.TextTable;
import io.raftwood.json.RecordJson;
import io.raftwood.raft.CopyProgress;
import io.raftwood.server.config.Units;
import io.raftwood.server.response.NodeVitals;
import io.raftwood.server.response.StatusResponse.Node;
import io.raftwood.server.response.StatusResponse.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A {@link ClusterStatus} as people read it. */
public record StatusReport(ClusterStatus status) {

  /**
   * Reads a body.
   *
   * @throws CommandFailedException when it is not a JSON object
   */
  public static StatusReport parse(String json) {
    try {
      return new StatusReport(ClusterStatus.parse(json));
    } catch (JSONException e) {
      throw new CommandFailedException(ExitCode.FAILED, "the node's status is not JSON: " + e);
    }
  }

  /**
   * A line for each node.
   *
   * @param certificates expiry dates by node name; if empty, the column is omitted
   */
  TextTable nodeTable(Map<String, String> certificates) {
    List<String> titles =
        new ArrayList<>(
            List.of("NODE", "VERSION", "HTTP", "RAFT", "INCARNATION", "STANDING", "DISK FREE"));
    boolean zoned =
        status.cluster().nodes().stream().anyMatch(node -> node.identity().zone().isPresent());
    if (zoned) {
      titles.add("ZONE");
    }
    if (!certificates.isEmpty()) {
      titles.add("CERTIFICATE");
    }
    titles.add("STATE");
    TextTable table = new TextTable(titles.toArray(String[]::new));
    for (Node node : status.cluster().nodes()) {
      List<Object> cells =
          new ArrayList<>(
              List.of(
                  node.identity().name(),
                  node.vitals().map(NodeVitals::version).orElse("-"),
                  node.identity().http(),
                  node.raft(),
                  node.index(),
                  node.standing(),
                  node.vitals().map(StatusReport::free).orElse("-")));
      if (zoned) {
        cells.add(node.identity().zone().orElse("-"));
      }
      if (!certificates.isEmpty()) {
        cells.add(certificates.getOrDefault(node.identity().name(), "-"));
      }
      String state = ClusterStatus.state(node);
      boolean down = state.equals(ClusterStatus.DOWN);
      cells.add(down ? "down for " + age(node.ageMillis().orElse(0L)) : state);
      table.add(cells.toArray());
    }
    return table;
  }

  /** A line for each replica. */
  TextTable replicaTable() {
    TextTable table =
        new TextTable(
            "GROUP",
            "NODE",
            "ROLE",
            "LEADER",
            "TERM",
            "COMMIT",
            "APPLIED",
            "LAG",
            "REVISION",
            "SNAPSHOT",
            "AGE");
    for (Replica replica : status.response().replicas()) {
      table.add(
          replica.group(),
          replica.node(),
          ClusterStatus.role(replica),
          replica
              .leader()
              .filter(leader -> ClusterStatus.isCurrent(replica.ageMillis()))
              .orElse("-"),
          replica.term(),
          replica.commitIndex(),
          replica.appliedIndex(),
          lag(replica),
          replica.revision(),
          replica.snapshotIndex(),
          age(replica.ageMillis()));
    }
    return table;
  }

  /** A line for each standby, with its lag. */
  List<String> standbys() {
    return status.cluster().nodes().stream()
        .filter(node -> node.standing().equals("standby"))
        .map(node ->
            "standby "
                + node.identity().name()
                + ": "
                + node.vitals()
                    .flatMap(NodeVitals::lagSeconds)
                    .map(lag -> String.format(Locale.ROOT, "%.1f s behind", lag))
                    .orElse("lag unknown"))
        .toList();
  }

  /** A line for each replica that is copying a snapshot. */
  List<String> copies() {
    List<String> lines = new ArrayList<>();
    for (Replica replica : status.response().replicas()) {
      replica
          .copy()
          .map(StatusReport::progress)
          .ifPresent(copy -> lines.add(replica.group() + ": " + replica.node() + " " + copy));
    }
    return lines;
  }

  /** {@code copies a snapshot, 1.5 GiB done, 6.5 GiB left}. */
  static String progress(CopyProgress copy) {
    return "copies a snapshot, %s done, %s left"
        .formatted(Units.roundBytes(copy.doneBytes()), Units.roundBytes(copy.leftBytes()));
  }

  /** A summary of a node's roles: {@code leader of data-0, meta}, or else its other roles. */
  public String roleOf(String name) {
    List<Replica> own =
        status.response().replicas().stream()
            .filter(replica -> replica.node().equals(name))
            .toList();
    String led =
        own.stream()
            .filter(replica -> ClusterStatus.role(replica).equals("leader"))
            .map(Replica::group)
            .sorted()
            .collect(Collectors.joining(", "));
    if (!led.isEmpty()) {
      return "leader of " + led;
    }
    String others =
        own.stream().map(ClusterStatus::role).distinct().sorted().collect(Collectors.joining(", "));
    return others.isEmpty() ? "-" : others;
  }

  /** The replication lag of {@code replica} behind the highest commit index in its group. */
  long lag(Replica replica) {
    long highest =
        status.response().replicas().stream()
            .filter(other -> other.group().equals(replica.group()))
            .mapToLong(Replica::commitIndex)
            .max()
            .orElse(0);
    return Math.max(0, highest - replica.appliedIndex());
  }

  /** {@code 12.5 GiB (31%)}, plus the rating unless it is ample; a hyphen if unknown. */
  private static String free(NodeVitals node) {
    if (node.diskTotalBytes() <= 0) {
      return "-";
    }
    double percent = 100.0 * node.diskFreeBytes() / node.diskTotalBytes();
    boolean plain = Set.of(RecordJson.UNKNOWN, "ample").contains(node.diskRoom());
    String remark = plain ? "" : ", " + node.diskRoom();
    return String.format(
        Locale.ROOT, "%s (%.0f%%)%s", Units.roundBytes(node.diskFreeBytes()), percent, remark);
  }

  private static String age(long millis) {
    return millis < 1_000
        ? "now"
        : Duration.ofSeconds(millis / 1_000).toString().substring(2).toLowerCase(Locale.ROOT);
  }
}
