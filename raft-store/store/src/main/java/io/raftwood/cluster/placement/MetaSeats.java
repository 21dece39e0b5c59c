package io.raftwood.cluster.placement;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.MetaVoters;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses the voters of the meta group. It starts from those that really vote, so a node that goes
 * down before its promotion loses its seat, and nothing waits for it. Pure.
 *
 * @param live the nodes whose replica of the meta group runs
 * @param voting the nodes that vote in the meta group now
 * @param dataVoters the nodes that vote in a data group, and are meant to
 */
public record MetaSeats(
    ClusterMap map, Set<String> live, Set<String> voting, Set<String> dataVoters) {
  private static final int FEW = 3;

  /** The nodes that should vote; empty if none can. */
  public List<String> voters() {
    List<String> wanted = map.group(ClusterMap.META_GROUP).orElseThrow().voters();
    List<NodeRecord> staying =
        map.nodes().stream().filter(node -> node.standing() != MemberState.LEAVING).toList();
    List<String> voters =
        new ArrayList<>(
            Stream.concat(wanted.stream(), staying.stream().map(NodeRecord::name))
                .distinct()
                .filter(voting::contains)
                .limit(MetaVoters.MAX)
                .toList());
    List<String> candidates =
        new ArrayList<>(
            staying.stream()
                .filter(NodeRecord::takesReplicas)
                .map(NodeRecord::name)
                .filter(node -> live.contains(node) && !voters.contains(node))
                .sorted(
                    Comparator.comparing((String node) -> !dataVoters.contains(node))
                        .thenComparing(node -> !wanted.contains(node)))
                .toList());
    if (voters.stream().anyMatch(map::isStandby)) {
      return inPlaceOfStandbys(voters, candidates);
    }
    ZoneRule zones = new ZoneRule(map);
    if (zones.canHold()) {
      return acrossZones(zones, voters, candidates).orElse(voters);
    }
    // In an order that the choice does not change; those that are down go first.
    for (String voter :
        voters.stream()
            .sorted(
                Comparator.<String, Boolean>comparing(live::contains).thenComparing(name -> name))
            .toList()) {
      if (givesWay(voter) && votesInData(candidates, 1)
          || isHealed(voter) && !candidates.isEmpty()) {
        voters.remove(voter);
        voters.add(candidates.remove(0));
      } else if (isHealed(voter) && voters.size() > FEW) {
        voters.remove(voter);
      }
    }
    for (int more = seatsToFill(voters, candidates); more > 0; ) {
      voters.addAll(candidates.subList(0, more));
      candidates.subList(0, more).clear();
      more = seatsToFill(voters, candidates);
    }
    return voters;
  }

  /**
   * A node that has become a standby keeps its seat only while a node that is to get it is down, or
   * the others have no live majority.
   */
  private List<String> inPlaceOfStandbys(List<String> voters, List<String> candidates) {
    List<String> staying = voters.stream().filter(node -> !map.isStandby(node)).toList();
    long possible = map.nodes().stream().filter(NodeRecord::takesReplicas).count();
    List<String> liveFirst =
        voters.stream().sorted(Comparator.comparing(node -> !live.contains(node))).toList();
    List<String> chosen =
        Stream.of(staying, candidates, liveFirst)
            .flatMap(List::stream)
            .distinct()
            .limit(Math.max(staying.size(), Math.clamp(possible, 1, Math.min(FEW, voters.size()))))
            .toList();
    return hasLiveMajority(chosen)
        ? chosen
        : Stream.of(chosen, candidates, voters)
            .flatMap(List::stream)
            .distinct()
            .sorted(Comparator.comparing(node -> !live.contains(node)))
            .limit(Math.min(FEW, voters.size()))
            .toList();
  }

  /**
   * Five voters if they can keep the rule, and else three. Those that vote come first, so a zone's
   * outage leaves its seats there.
   */
  private Optional<List<String>> acrossZones(
      ZoneRule zones, List<String> voters, List<String> candidates) {
    List<String> pool =
        Stream.concat(
                voters.stream().sorted(),
                candidates.stream().filter(node -> !zones.zoneOf(node).isEmpty()))
            .sorted(Comparator.comparingInt(node -> claim(node, voters)))
            .toList();
    return choose(zones, voters, pool.stream().filter(node -> !isHealed(node)).toList())
        .filter(chosen -> countLive(chosen) >= countLive(voters))
        .or(() -> choose(zones, voters, pool))
        .map(chosen ->
            Stream.concat(voters.stream().filter(chosen::contains), chosen.stream())
                .distinct()
                .toList());
  }

  private Optional<List<String>> choose(ZoneRule zones, List<String> voters, List<String> pool) {
    List<String> five = pick(zones, pool, MetaVoters.MAX);
    boolean mayBeFive = voters.size() > FEW ? hasLiveMajority(five) : live.containsAll(five);
    if (five.size() == MetaVoters.MAX && mayBeFive) {
      return Optional.of(five);
    }
    List<String> three = pick(zones, pool, FEW);
    // While a voter is down, the group must not come to depend on a spare.
    List<String> proven =
        three.stream().filter(node -> voters.contains(node) || dataVoters.contains(node)).toList();
    boolean isNoWorse =
        voters.size() <= FEW && hasLiveMajority(three) && countLive(proven) >= countLive(voters);
    return Optional.of(three)
        .filter(chosen -> chosen.size() == FEW && (live.containsAll(chosen) || isNoWorse));
  }

  /** The lowest has the best claim to a seat. */
  private int claim(String node, List<String> voters) {
    if (!voters.contains(node)) {
      return dataVoters.contains(node) ? 2 : 4;
    }
    if (givesWay(node)) {
      return 3;
    }
    return live.contains(node) ? 0 : 1;
  }

  private static List<String> pick(ZoneRule zones, List<String> pool, int seats) {
    List<String> chosen = new ArrayList<>();
    for (String node : pool) {
      if (chosen.size() < seats
          && zones.count(chosen, zones.zoneOf(node)) < ZoneRule.share(seats)) {
        chosen.add(node);
      }
    }
    return chosen;
  }

  private boolean hasLiveMajority(List<String> voters) {
    return 2 * countLive(voters) > voters.size();
  }

  private long countLive(List<String> voters) {
    return voters.stream().filter(live::contains).count();
  }

  private boolean givesWay(String voter) {
    return map.node(voter).orElseThrow().standing() == MemberState.DRAINING
        || isDownWithoutData(voter);
  }

  /** Nobody waits for such a node: any other that is up may have its seat. */
  private boolean isHealed(String voter) {
    return isDownWithoutData(voter) && map.healing().lastOf(voter).isPresent();
  }

  private boolean isDownWithoutData(String voter) {
    return !live.contains(voter)
        && map.dataGroups().stream().map(GroupRecord::voters).noneMatch(v -> v.contains(voter));
  }

  /**
   * One more voter raises the quorum of an odd number of voters, and so makes the group depend on
   * the newcomer. It does not raise that of an even number.
   */
  private int seatsToFill(List<String> voters, List<String> candidates) {
    if (voters.size() == MetaVoters.MAX || candidates.isEmpty()) {
      return 0;
    }
    boolean allUp = live.containsAll(voters);
    if (voters.size() % 2 == 0 || allUp && votesInData(candidates, 1)) {
      return 1;
    }
    boolean toFive = voters.size() == FEW && candidates.size() >= 2;
    return toFive && (allUp || votesInData(candidates, 2)) ? 2 : 0;
  }

  private boolean votesInData(List<String> candidates, int count) {
    return candidates.size() >= count && dataVoters.containsAll(candidates.subList(0, count));
  }
}
