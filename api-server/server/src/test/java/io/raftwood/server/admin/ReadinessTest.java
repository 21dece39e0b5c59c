package io.raftwood.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.admin.HealthCheck;
import io.raftwood.admin.HealthCheck.Probe;
import io.raftwood.cluster.CacheMember;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.raft.DiskWatch;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.ReplicaStatus.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadinessTest {
  private static final ClusterMap FORMED = InitialPlacement.of(Formations.of(3, 1));
  private static final ClusterMap TWO_GROUPS = InitialPlacement.of(Formations.of(3, 2));

  private final ClusterDirectory cluster = new ClusterDirectory();
  private boolean usersRead = true;
  private long nanos;
  private Optional<ReplicaStatus> own = Optional.empty();
  private final StatusBoard board = new StatusBoard(() -> nanos);
  private final DiskWatch disk = new DiskWatch();
  private final LeaderlessGroups leaderless = new LeaderlessGroups(() -> nanos);

  /** Else an operator who gives it replicas at once is told that it has no memory for the cache. */
  @Test
  void aNodeWhoseMemoryIsNotKnownYetIsNotReady() {
    cluster.offer(FORMED);
    assertThat(failing(true)).contains("cache");
    assertThat(failing(false)).doesNotContain("cache");
    CacheMember memory = new CacheMember("n1", Formations.incarnation(1), 1);
    CacheRoster roster = new CacheRoster(List.of(memory), FORMED.cache().groups());
    cluster.offer(
        new ClusterMap(
            FORMED.clusterId(), FORMED.epoch() + 1, FORMED.nodes(), FORMED.groups(), roster));
    assertThat(failing(true)).doesNotContain("cache");
  }

  @Test
  void waitsUntilItKnowsItsUsers() {
    usersRead = false;
    assertThat(failing(false)).contains("users");
    usersRead = true;
    assertThat(failing(false)).doesNotContain("users");
  }

  @Test
  void aGroupThatLosesItsLeaderTakesNoNodeOutOfServiceWhileOtherDataIsServed() {
    leaders("meta", "data-0", "data-1");
    leaders("data-1");
    assertThat(failingLeaders(Probe.CLIENTS)).isEmpty();
    assertThat(failingLeaders(Probe.OWN_REPLICAS)).isEmpty();
    assertThat(failingLeaders(Probe.ALL_GROUPS))
        .containsExactly("raft-leader:meta", "raft-leader:data-0");
    leaders("meta");
    assertThat(failingLeaders(Probe.CLIENTS))
        .containsExactly("raft-leader:data-0", "raft-leader:data-1");
  }

  @Test
  void aRestartedVoterHoldsUpARollingRestartUntilItHasSeenALeader() {
    leaders("meta", "data-1");
    assertThat(failingLeaders(Probe.CLIENTS)).containsExactly("raft-leader:data-0");
    nanos += Duration.ofSeconds(30).toNanos();
    leaders("meta", "data-1");
    assertThat(failingLeaders(Probe.CLIENTS)).isEmpty();
    assertThat(failingLeaders(Probe.OWN_REPLICAS)).containsExactly("raft-leader:data-0");
  }

  @Test
  void aLeaderThatOnlyOtherNodesHearFailsThisOne() {
    leaders("meta", "data-0", "data-1");
    report(Stream.of(status("data-0", Role.FOLLOWER, "n3"), status("data-1", Role.LEADER, "n2")));
    assertThat(failingLeaders(Probe.CLIENTS)).containsExactly("raft-leader:data-0");
  }

  @Test
  void aStalledDiskSendsClientsAwayUnlessAllDisksAreAsBad() {
    leaders("meta", "data-0", "data-1");
    disk.conclude(new DiskWatch.Verdict(true, Set.of(TWO_GROUPS.nodes().get(1).raft())));
    assertThat(failing(false, Probe.CLIENTS)).contains("disk");
    disk.conclude(new DiskWatch.Verdict(true, Set.of()));
    assertThat(failing(false, Probe.CLIENTS)).doesNotContain("disk").contains("replica:data-0");
    assertThat(failing(false, Probe.ALL_GROUPS)).contains("disk");
  }

  @Test
  void aReplicaIsBehindAlsoWhileItsGroupHasNoLeader() {
    own = Optional.of(followerAt(0));
    report(Stream.of(followerAt(1000)));
    assertThat(failing(false, Probe.OWN_REPLICAS)).doesNotContain("replica:data-0");
    report(Stream.of(followerAt(1001)));
    assertThat(failing(false, Probe.OWN_REPLICAS)).contains("replica:data-0");
  }

  @Test
  void aReplicaCountsAsLongAsItVotesWhateverTheMapWants() {
    GroupRecord healed = new GroupRecord("data-0", 0, 512, List.of("n2", "n3"), List.of());
    List<GroupRecord> groups = new ArrayList<>(TWO_GROUPS.groups());
    groups.replaceAll(group -> group.name().equals("data-0") ? healed : group);
    cluster.offer(TWO_GROUPS.with(TWO_GROUPS.nodes(), groups).next());
    List<PeerId> all = TWO_GROUPS.nodes().stream().map(NodeRecord::peer).toList();
    own = Optional.of(followerAt(0));

    report(Stream.of(leaderOf(all)));
    assertThat(failing(false, Probe.OWN_REPLICAS)).contains("replica:data-0");
    assertThat(failing(false, Probe.CLIENTS)).doesNotContain("replica:data-0");
    own = Optional.empty();
    assertThat(failing(false, Probe.ALL_GROUPS)).contains("replica:data-0");
    own = Optional.of(followerAt(0));
    report(Stream.of(leaderOf(all.subList(1, 3))));
    assertThat(failing(false, Probe.ALL_GROUPS)).doesNotContain("replica:data-0");
  }

  private static ReplicaStatus leaderOf(List<PeerId> voters) {
    return new ReplicaStatus(
        "data-0", Role.LEADER, Optional.of("n2"), 2, 5000, 5000, 5000, 0, 0, voters, List.of());
  }

  private static ReplicaStatus followerAt(long index) {
    List<PeerId> voters = TWO_GROUPS.nodes().stream().map(NodeRecord::peer).toList();
    return new ReplicaStatus(
        "data-0", Role.FOLLOWER, Optional.empty(), 2, index, index, index, 0, 0, voters, List.of());
  }

  /** n2 leads these groups, and nobody the others. */
  private void leaders(String... groups) {
    report(Stream.of(groups).map(group -> status(group, Role.LEADER, "n2")));
  }

  private void report(Stream<ReplicaStatus> replicas) {
    cluster.offer(TWO_GROUPS);
    board.accept(
        new NodeReport(
            TWO_GROUPS.clusterId(), "n2", Formations.incarnation(2), 1, replicas.toList()));
    readiness(false).tick();
  }

  private static ReplicaStatus status(String group, Role role, String leader) {
    return new ReplicaStatus(
        group, role, Optional.of(leader), 2, 0, 0, 0, 0, 0, List.of(), List.of());
  }

  private List<String> failingLeaders(Probe probe) {
    return failing(false, probe).stream().filter(name -> name.startsWith("raft-leader")).toList();
  }

  private List<String> failing(boolean takesPartInCache) {
    return failing(takesPartInCache, Probe.CLIENTS);
  }

  private List<String> failing(boolean takesPartInCache, Probe probe) {
    return readiness(takesPartInCache).checks().stream()
        .filter(check -> !check.in(probe).passed())
        .map(HealthCheck::name)
        .toList();
  }

  private Readiness readiness(boolean takesPartInCache) {
    return new Readiness(
        "n1",
        cluster,
        board,
        new Readiness.Replicas(group -> own, disk, leaderless),
        new Readiness.Meta(() -> true, () -> usersRead),
        new Readiness.Cache(takesPartInCache, () -> false),
        List.of());
  }
}
