package io.raftwood.cluster.placement;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule that lets a group outlast a zone: no zone has half of its voters, or more. A node
 * without a zone counts for none, so a cluster without zones never breaks it. Pure.
 */
public final class ZoneRule {
  /** With fewer, no group can keep the rule. */
  private static final int ZONES_MIN = 3;

  private final List<String> leaderZones;
  private final Map<String, String> byNode = new HashMap<>();
  private final List<String> zones;

  public ZoneRule(ClusterMap map) {
    leaderZones = map.leaderZones();
    map.nodes().forEach(node -> byNode.put(node.name(), node.zone()));
    zones =
        map.primaries().stream()
            .filter(node -> node.standing() != MemberState.LEAVING && !node.zone().isEmpty())
            .map(NodeRecord::zone)
            .distinct()
            .sorted()
            .toList();
  }

  /** The zone of the node called {@code name}; empty text if it has none. */
  public String zoneOf(String name) {
    return byNode.getOrDefault(name, "");
  }

  /** The zones of the nodes that stay and can vote, sorted. */
  public List<String> zones() {
    return zones;
  }

  /** Whether there are zones enough to keep it. */
  public boolean canHold() {
    return zones().size() >= ZONES_MIN;
  }

  /** Whether each zone needs a voter of each group, and so a whole copy of the data. */
  public boolean needsEachZone() {
    return zones.size() == ZONES_MIN;
  }

  /** The most voters that a zone may have in a group of {@code size}. */
  static int share(int size) {
    return (size - 1) / 2;
  }

  /** How many of {@code voters} are in {@code zone}. */
  public int count(Collection<String> voters, String zone) {
    return zone.isEmpty()
        ? 0
        : (int) voters.stream().map(this::zoneOf).filter(zone::equals).count();
  }

  /** How many of {@code voters} would have to go to other zones. */
  public int excess(List<String> voters) {
    // A group of one or two can keep no rule, but should still spread.
    int share = Math.max(1, share(voters.size()));
    return voters.stream()
        .map(this::zoneOf)
        .distinct()
        .mapToInt(zone -> Math.max(0, count(voters, zone) - share))
        .sum();
  }

  /**
   * The {@link #excess} once {@code to} has joined {@code voters}, in place of {@code from} if that
   * is one.
   */
  public int excessAfter(List<String> voters, String from, String to) {
    return excess(
        Stream.concat(voters.stream().filter(node -> !node.equals(from)), Stream.of(to)).toList());
  }

  /** Whether {@code to} in place of {@code from} brings {@code voters} closer to the rule. */
  public boolean gainsBy(List<String> voters, String from, String to) {
    return excessAfter(voters, from, to) < excess(voters);
  }

  /** Whether {@code to} in place of {@code from} takes {@code voters} further from the rule. */
  public boolean losesBy(List<String> voters, String from, String to) {
    return excessAfter(voters, from, to) > excess(voters);
  }

  /** How {@code voters} of {@code group} break the rule, if they do. */
  public Optional<String> breach(String group, List<String> voters) {
    return voters.stream()
        .map(this::zoneOf)
        .filter(zone -> count(voters, zone) > share(voters.size()))
        .findFirst()
        .map(zone ->
            "zone %s has %d of the %d voters of %s"
                .formatted(zone, count(voters, zone), voters.size(), group));
  }

  /** The place of a node's zone among those in which leaders are preferred; behind all if none. */
  public int leaderRank(String node) {
    int rank = leaderZones.indexOf(zoneOf(node));
    return rank < 0 ? leaderZones.size() : rank;
  }
}
