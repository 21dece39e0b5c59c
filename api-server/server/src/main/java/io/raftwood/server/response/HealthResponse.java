package io.raftwood.server.response;

import io.raftwood.admin.Alarm;
import io.raftwood.json.Inline;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The response of {@code /health}. */
public record HealthResponse(
    String summary,
    int mayFail,
    Optional<String> zones,
    String cluster,
    String node,
    List<Node> nodes,
    List<Group> groups,
    List<Alarm> alarms) {
  /** A node, without what only admins may see. */
  public record Node(
      @Inline NodeLocation identity,
      String standing,
      String state,
      List<String> leads,
      @Inline Optional<NodeVitals> vitals) {}

  /** A group, with the voters that could not take over now. */
  public record Group(
      String name,
      Optional<String> leader,
      List<String> voters,
      int mayFail,
      Map<String, String> lacking) {}
}
