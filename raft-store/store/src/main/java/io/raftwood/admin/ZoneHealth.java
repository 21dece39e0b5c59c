package io.raftwood.admin;

import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.placement.ZoneRule;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Whether the cluster would outlast the loss of a zone, as one node sees it. */
public record ZoneHealth(ClusterMap map) {
  /** One sentence, by the voters that {@code health} has seen; empty in a cluster without zones. */
  public Optional<String> summary(ClusterHealth health) {
    ZoneRule rule = new ZoneRule(map);
    if (rule.zones().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        health.groups().stream()
                .filter(group -> !CacheRoster.names(group.name()))
                .sorted(Comparator.comparing(group -> group.name().equals(ClusterMap.META_GROUP)))
                .flatMap(group -> obstacle(rule, group).stream())
                .findFirst()
                .map(why -> "Not every zone may fail: " + why + ".")
                .orElse("One zone may fail.")
            + (map.leaderZones().isEmpty()
                ? ""
                : " Leaders are kept in " + String.join(", else in ", map.leaderZones()) + "."));
  }

  private static Optional<String> obstacle(ZoneRule rule, GroupHealth group) {
    if (group.leader().isEmpty()) {
      return Optional.of(group.name() + " has no leader");
    }
    List<String> sound =
        group.voters().stream().filter(voter -> !group.lacking().containsKey(voter)).toList();
    return sound.stream()
        .filter(voter -> rule.zoneOf(voter).isEmpty())
        .findFirst()
        .map(voter -> voter + " has no zone")
        .or(() -> rule.breach(group.name(), group.voters()))
        .or(() ->
            rule.zones().stream()
                .filter(zone -> rule.count(sound, zone) > group.mayFail())
                .findFirst()
                .map(zone ->
                    group.name()
                        + " needs zone "
                        + zone
                        + " while "
                        + String.join(", ", group.lacking().keySet())
                        + " cannot serve"));
  }

  /** An alarm for each group that is placed against the rule, although there are zones enough. */
  public List<Alarm> alarms() {
    ZoneRule rule = new ZoneRule(map);
    return !rule.canHold()
        ? List.of()
        : map.begunGroups().stream()
            .flatMap(group ->
                rule
                    .breach(group.name(), group.voters())
                    .map(why ->
                        new Alarm(
                            "zone:" + group.name(), why + ": run 'raftwood admin nodes spread'"))
                    .stream())
            .toList();
  }
}
