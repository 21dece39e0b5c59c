package io.raftwood.admin;

import io.raftwood.cluster.ClusterMap;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a node knows of the standbys.
 *
 * @param nodes the last reports of all nodes
 * @param nowMillis since 1970
 */
public record StandbyHealth(ClusterMap map, List<NodeHealth> nodes, long nowMillis) {
  private static final Duration ALARM_LAG = Duration.ofMinutes(1);

  /** By the name of each standby that has been started; empty if its lag is unknown. */
  public Map<String, Optional<Duration>> lags() {
    return standbys()
        .collect(Collectors.toMap(NodeHealth::node, node -> node.figures().lag(nowMillis)));
  }

  /** For the standbys that are down, are far behind, or have an unknown lag. */
  public List<Alarm> alarms() {
    return standbys()
        .flatMap(
            node -> trouble(node).map(why -> new Alarm("standby:" + node.node(), why)).stream())
        .toList();
  }

  private Stream<NodeHealth> standbys() {
    return nodes.stream().filter(node -> map.isStandby(node.node()));
  }

  private Optional<String> trouble(NodeHealth node) {
    Optional<Duration> lag = node.figures().lag(nowMillis);
    if (!node.up()) {
      return Optional.of("no report for " + node.ageMillis() / 1000 + " s");
    }
    return lag.isEmpty()
        ? Optional.of(
            "its lag is unknown: it lacks a group, or replicated time is ahead of the clock")
        : lag.filter(behind -> behind.compareTo(ALARM_LAG) > 0)
            .map(behind -> "is " + behind.toSeconds() + " s behind");
  }
}
