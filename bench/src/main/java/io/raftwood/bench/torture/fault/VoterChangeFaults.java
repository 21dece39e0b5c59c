package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.cluster.ObservedPlacement;
import io.raftwood.bench.torture.cluster.ObservedReplica;
import io.raftwood.bench.torture.cluster.Placements;
import io.raftwood.bench.torture.cluster.TortureCluster;
import io.raftwood.bench.torture.network.Link;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Faults during a change of voters, or right after it. */
final class VoterChangeFaults {
  private static final Duration LEARNS_LIMIT = Duration.ofSeconds(30);
  private static final Duration FROZEN = Duration.ofMillis(800);
  private static final Duration REPORTING = Duration.ofMillis(60);
  private static final int REPORTS_MAX = 8;
  private static final Duration PLACED_LIMIT = Duration.ofSeconds(120);
  private static final Duration BEGUN_LIMIT = Duration.ofSeconds(1);
  private static final Duration ELECTION_LIMIT = Duration.ofSeconds(8);
  private static final Duration GOES_ON_LIMIT = Duration.ofSeconds(30);
  private static final long NEARLY = 50;

  private final FaultContext strike;
  private final TortureCluster cluster;
  private final String group;
  private final List<String> voters;
  private final int leader;

  private VoterChangeFaults(FaultContext strike) throws FaultNotDoneException {
    this.strike = strike;
    this.cluster = strike.cluster();
    this.group = strike.busiestGroup();
    this.voters = cluster.placements().firstVoters(group);
    this.leader =
        cluster
            .leader(group)
            .orElseThrow(() -> new FaultNotDoneException("nobody led " + group + " before it"));
  }

  /**
   * Replaces a voter. The new one is frozen when the leader checks that it has caught up. These two
   * are then partitioned from the other voters, and the new one is resumed: the leader begins the
   * change, and only the new voter learns of it. The others elect a leader of their own.
   */
  static String split(FaultContext strike) throws IOException {
    strike.awaitWhole();
    return new VoterChangeFaults(strike).split();
  }

  /**
   * Restarts a learner and makes it a voter. Then it is the only one with all that was acknowledged
   * when the leader dies, so that no other can be elected.
   */
  static String promoteRestarted(FaultContext strike) throws IOException {
    strike.awaitWhole();
    return new VoterChangeFaults(strike).promoteRestarted();
  }

  /** Makes a leader a standby, restarts it, and gives it its votes back. */
  static String standby(FaultContext strike) throws IOException {
    strike.awaitWhole();
    return new VoterChangeFaults(strike).standby();
  }

  private String standby() throws IOException {
    String name = cluster.name(leader);
    Placements placements = cluster.placements();
    if (!Waits.until(GOES_ON_LIMIT, () -> placements.change(strike.anyNode(), "demote", name))) {
      throw new FaultNotDoneException("no node accepted the change");
    }
    if (!Waits.until(
        PLACED_LIMIT, () -> placement().done() && placement().learners().contains(name))) {
      cluster.processes().surprise(leader, "was demoted, and does not learn " + group);
    }
    cluster.processes().kill(leader);
    cluster.processes().launch(leader);
    strike.moment(strike.length());
    if (!Waits.until(
        PLACED_LIMIT,
        () -> placements.change(strike.anyNode(), "promote", name) && placements.restored())) {
      cluster.processes().surprise(leader, "was a standby, and did not get its votes back");
    }
    return name + ", the leader of " + group;
  }

  private String split() throws IOException {
    List<Integer> others = others();
    String replaced = cluster.name(others.get(strike.random().nextInt(others.size())));
    String added = spare();
    List<String> wanted = new ArrayList<>(voters);
    wanted.set(wanted.indexOf(replaced), added);
    place(wanted, false);
    int newcomer = cluster.number(added);
    if (!seenToLearn(newcomer) || !frozenWhenAsked(newcomer)) {
      throw new FaultNotDoneException("the change was over too soon, or did not begin");
    }
    Set<Link> links = new HashSet<>();
    for (int node = 0; node < cluster.size(); node++) {
      if (node != leader && node != newcomer) {
        links.addAll(Link.both(node, leader));
        links.addAll(Link.both(node, newcomer));
      }
    }
    strike.links().cut(links);
    cluster.processes().resume(newcomer);
    boolean begun = Waits.untilAtOnce(BEGUN_LIMIT, () -> votes(added));
    boolean elected =
        Waits.untilAtOnce(ELECTION_LIMIT, () -> LeaderDeath.anotherLeads(cluster, group, leader));
    strike.last();
    return group
        + ", "
        + added
        + " for "
        + replaced
        + ", cut off with "
        + cluster.name(leader)
        + (begun ? ", which had begun the change" : ", which had not begun the change")
        + (elected ? "" : "; the others elected nobody");
  }

  /**
   * A learner becomes a voter soon after it reported that it has caught up. So it runs only for as
   * long as a report takes, and then is frozen for longer than the cluster needs to act on it.
   */
  private boolean frozenWhenAsked(int newcomer) throws IOException {
    String name = cluster.name(newcomer);
    for (int i = 0; i < REPORTS_MAX && !votes(name); i++) {
      cluster.processes().pause(newcomer);
      if (Waits.untilAtOnce(FROZEN, () -> letGo(name))) {
        return true;
      }
      cluster.processes().resume(newcomer);
      Waits.pause(REPORTING);
    }
    return false;
  }

  private String promoteRestarted() throws IOException {
    List<Integer> others = others();
    int learner = others.getLast();
    int third = others.get(0);
    String name = cluster.name(learner);
    List<String> without = new ArrayList<>(voters);
    without.remove(name);
    place(without, true);
    if (!Waits.until(PLACED_LIMIT, () -> cluster.placements().placed(group, without))) {
      throw new FaultNotDoneException(name + " did not stop voting");
    }
    place(voters, false);
    boolean learns = seenToLearn(learner);
    cluster.processes().kill(learner);
    cluster.processes().launch(learner);
    if (!learns) {
      throw new FaultNotDoneException(name + " was not seen to learn");
    }
    if (!Waits.until(PLACED_LIMIT, () -> cluster.placements().placed(group, voters))) {
      cluster.processes().surprise(learner, "was restarted as a learner, and did not get a vote");
      return name + ", which did not get a vote";
    }
    int last = cluster.leader(group).orElse(leader);
    if (last == learner) {
      throw new FaultNotDoneException(name + " led before it was needed");
    }
    int behind = last == leader ? third : leader;
    return name + " in " + group + ", " + onlyTheNewVoterIsLeft(learner, last, behind);
  }

  private String onlyTheNewVoterIsLeft(int learner, int last, int behind) throws IOException {
    cluster.processes().kill(behind);
    if (!strike.goesOn(group, List.of(last, learner), GOES_ON_LIMIT)) {
      throw new FaultNotDoneException("the group did not go on without the third voter");
    }
    cluster.processes().kill(last);
    cluster.processes().launch(behind);
    boolean leads = strike.goesOn(group, List.of(behind, learner), GOES_ON_LIMIT);
    if (!leads) {
      cluster.processes().surprise(learner, "votes, has all there is, and does not lead " + group);
    }
    cluster.processes().launch(last);
    return leads ? "which led when it was needed" : "which did not lead when it was needed";
  }

  private List<Integer> others() {
    return voters.stream().map(cluster::number).filter(node -> node != leader).toList();
  }

  private String spare() throws FaultNotDoneException {
    return cluster.names().stream()
        .filter(name -> !voters.contains(name))
        .findFirst()
        .orElseThrow(() -> new FaultNotDoneException("every node has a vote"));
  }

  private void place(List<String> wanted, boolean force) throws FaultNotDoneException {
    if (!MembershipFaults.place(strike, group, wanted, force)) {
      throw new FaultNotDoneException("no node accepted the change");
    }
  }

  /** Waits until {@code node} is a learner that has nearly caught up; false if it is no learner. */
  private boolean seenToLearn(int node) {
    String name = cluster.name(node);
    return Waits.untilAtOnce(LEARNS_LIMIT, () -> learns(node) || votes(name)) && !votes(name);
  }

  /** Whether the leader lists this node as a voter; false if it does not respond. */
  private boolean votes(String name) {
    try {
      return placement().actual().contains(name);
    } catch (IOException e) {
      return false;
    }
  }

  /** Whether {@code node} is a learner that has nearly caught up, by each node's own report. */
  private boolean learns(int node) throws IOException {
    Optional<Long> learner = applied(node, "LEARNER");
    Optional<Long> due = applied(leader, "LEADER");
    return learner.isPresent()
        && due.isPresent()
        && learner.get() > 0
        && learner.get() + NEARLY >= due.get();
  }

  private Optional<Long> applied(int node, String role) throws IOException {
    return cluster.replicas(node).stream()
        .filter(one -> one.group().equals(group) && one.node().equals(cluster.name(node)))
        .filter(one -> one.role().equals(role))
        .map(ObservedReplica::appliedIndex)
        .findFirst();
  }

  /** A learner is removed before it is asked, as a future voter, whether it has caught up. */
  private boolean letGo(String name) throws IOException {
    ObservedPlacement now = placement();
    return !now.actual().isEmpty()
        && !now.learners().contains(name)
        && !now.actual().contains(name);
  }

  /** The placement according to the node that led before the fault. */
  private ObservedPlacement placement() throws IOException {
    return cluster.placements().groups(leader).stream()
        .filter(one -> one.group().equals(group))
        .findFirst()
        .orElseThrow(() -> new IOException("no group " + group));
  }
}
