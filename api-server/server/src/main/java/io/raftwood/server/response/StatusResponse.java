package io.raftwood.server.response;

import io.raftwood.admin.Alarm;
import io.raftwood.json.Inline;
import io.raftwood.raft.CopyProgress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The response of {@code /admin/status}. It has no cluster until the node has joined one. */
public record StatusResponse(
    Optional<Cluster> cluster,
    int featureLevel,
    int newestFeatureLevel,
    Map<String, Double> moves,
    Optional<Boolean> growing,
    Optional<String> zones,
    Optional<String> healing,
    List<Alarm> alarms,
    List<Replica> replicas) {
  /** The cluster map. */
  public record Cluster(String id, long epoch, List<Node> nodes, List<Group> groups) {}

  /** Clients recognize the node that responds by {@code certificateEnds}: no other has it. */
  public record Node(
      @Inline NodeLocation identity,
      String raft,
      String incarnation,
      int index,
      long starts,
      String standing,
      String state,
      Optional<Long> ageMillis,
      @Inline Optional<NodeVitals> vitals,
      Optional<String> certificateExpires,
      Optional<String> certificateEnds) {}

  /** A group, with the replicas that it should have. */
  public record Group(
      String name, int firstSlot, int endSlot, List<String> voters, List<String> learners) {
    public boolean isCache() {
      return name.startsWith("cache-");
    }
  }

  /** A replica's last report. */
  public record Replica(
      String node,
      long ageMillis,
      String group,
      String role,
      Optional<String> leader,
      long term,
      long lastLogIndex,
      long commitIndex,
      long appliedIndex,
      long revision,
      long snapshotIndex,
      Optional<CopyProgress> copy,
      List<String> voters,
      List<String> learners) {}
}
