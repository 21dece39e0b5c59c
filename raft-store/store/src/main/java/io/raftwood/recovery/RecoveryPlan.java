package io.raftwood.recovery;

import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.cluster.formation.Formation;
import java.util.List;
import java.util.Optional;

/**
 * The plan of an unsafe recovery.
 *
 * @param formerClusterId the id of the cluster that lost its majority
 * @param formation of the cluster of the survivors. No survivor has the incarnation that it lists,
 *     so that nobody ever founds a group by it
 * @param lost the names of the nodes that are given up
 * @param groups the meta group first, and each parent before its children
 * @param intact the data groups that have lost no voter, and stay as they are
 * @param discarded replicas that are deleted, and later copied from the chosen one
 * @param sharding what the map and all groups are brought to; empty if they are as they were formed
 * @param moved the names of the survivors that get other addresses, those of the formation
 */
public record RecoveryPlan(
    String formerClusterId,
    Formation formation,
    List<String> lost,
    List<Choice> groups,
    List<String> intact,
    List<Replica> discarded,
    Optional<Sharding> sharding,
    List<String> moved) {
  public RecoveryPlan {
    lost = List.copyOf(lost);
    moved = List.copyOf(moved);
    groups = List.copyOf(groups);
    intact = List.copyOf(intact);
    discarded = List.copyOf(discarded);
  }

  /** The replica or seed of {@code group} on {@code node}. */
  public record Replica(String group, String node) {}

  /**
   * The log from which a group continues.
   *
   * @param group the group's name
   * @param node the survivor with the longest log
   * @param lastTerm the term of that log's last entry
   * @param lastIndex the log index of that entry; 0 if the group starts from its parent's data
   * @param dropped the voters that are lost, by node name where it is known
   * @param others where the logs of the other survivors end: {@code n4 at 3/120}
   */
  public record Choice(
      String group,
      String node,
      long lastTerm,
      long lastIndex,
      List<String> dropped,
      List<String> others) {
    public Choice {
      dropped = List.copyOf(dropped);
      others = List.copyOf(others);
    }
  }

  /** The confirmation phrase that an operator has to type: {@code lose n1 n2}. */
  public String phrase() {
    return "lose " + (lost.isEmpty() ? "nothing" : String.join(" ", lost));
  }

  /** The log from which {@code group} continues. */
  public Optional<Choice> choice(String group) {
    return groups.stream().filter(choice -> choice.group().equals(group)).findFirst();
  }

  /** Whether {@code group} goes on with what {@code node} has. */
  public boolean isChosen(String group, String node) {
    return choice(group).filter(choice -> choice.node().equals(node)).isPresent();
  }

  /** The command that records this recovery in the meta group. */
  public MembershipCommand.RecoverCluster command() {
    return new MembershipCommand.RecoverCluster(
        formation,
        groups.stream()
            .map(choice -> new GroupPreference(choice.group(), List.of(choice.node())))
            .toList(),
        sharding);
  }
}
