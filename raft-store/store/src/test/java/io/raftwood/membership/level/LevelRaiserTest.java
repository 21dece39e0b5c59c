package io.raftwood.membership.level;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.admin.LevelReport;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.fixtures.Formations;
import io.raftwood.level.FeatureLevel;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerException;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LevelRaiserTest {
  private static final int PREVIOUS = FeatureLevel.OLDEST_SERVED;
  private static final int NEWEST = FeatureLevel.NEWEST;
  private static final Formation FORMATION = Formations.of(3, 1);

  private final SoloGroup meta = new SoloGroup(ClusterMap.META_GROUP);
  private final SoloGroup data = new SoloGroup("data-0");
  private final Map<String, Node> nodes = new TreeMap<>();
  private final MemberLevels members = new MemberLevels(transport());
  private final JoinLevelGuard newcomers =
      new JoinLevelGuard(() -> Optional.of(meta.map()), members, meta::level);
  private LevelRaiser raiser = raiser(Optional.of(Duration.ofDays(1)));
  private final LevelControl control =
      new LevelControl(() -> Optional.of(meta.map()), members, meta::level, Optional::empty);

  LevelRaiserTest() {
    for (SoloGroup group : List.of(meta, data)) {
      group
          .propose(
              new KernelCommand.RaiseLevel(PREVIOUS).toCommand(),
              Deadline.after(Duration.ofSeconds(1)))
          .join();
    }
    meta.execute(new MembershipCommand.FormCluster(FORMATION));
    for (Formation.Member member : FORMATION.members()) {
      nodes.put(member.name(), new Node(member.name(), member.incarnation()));
    }
  }

  /** Each node of a new cluster has noted the level when it agreed to found it. */
  @Test
  void aClusterWhoseMembersHaveAllNotedTheLevelIsRaised() {
    nodes.values().forEach(node -> node.noted = NEWEST);
    tick(1);
    assertThat(meta.level()).isEqualTo(NEWEST);
    assertThat(data.level()).as("after the meta group").isEqualTo(PREVIOUS);
    tick(1);
    assertThat(data.level()).isEqualTo(NEWEST);
  }

  @Test
  void aNodeThatHasNotNotedTheLevelHoldsItBack() {
    nodes.values().forEach(node -> node.noted = NEWEST);
    nodes.get("n3").noted = PREVIOUS;
    tick(5);
    assertThat(meta.level()).isEqualTo(PREVIOUS);
  }

  @Test
  void whatANodeHasNotedCountsWhileItIsDown() {
    nodes.get("n1").noted = NEWEST;
    nodes.get("n3").noted = NEWEST;
    tick(1);
    nodes.get("n3").state = State.DOWN;
    nodes.get("n2").noted = NEWEST;
    tick(2);
    assertThat(meta.level()).isEqualTo(NEWEST);
  }

  @Test
  void aReplicaThatDoesNotLeadRaisesNothing() {
    nodes.values().forEach(node -> node.noted = NEWEST);
    meta.leads = false;
    tick(3);
    assertThat(meta.level()).isEqualTo(PREVIOUS);
  }

  @Test
  void anOperatorRaisesAnUpgradedCluster() {
    tick(3);
    assertThat(meta.level()).isEqualTo(PREVIOUS);
    assertThat(control.raise().join().ready()).isTrue();
    tick(2);
    assertThat(control.look().join()).isEqualTo(report(NEWEST, NEWEST, NEWEST, NEWEST));
  }

  @Test
  void whoHoldsTheLevelBackIsNamedAndNothingIsNoted() {
    nodes.get("n1").state = State.OLD;
    nodes.get("n2").state = State.DOWN;
    LevelReport report = control.raise().join();
    assertThat(report.ready()).isFalse();
    assertThat(report.nodes().get(0).obstacle().orElseThrow()).contains("upgrade it");
    assertThat(report.nodes().get(1).obstacle().orElseThrow()).contains("does not answer");
    assertThat(report.nodes().get(2).obstacle()).isEmpty();
    assertThat(nodes.get("n3").noted).isEqualTo(PREVIOUS);
  }

  /** It had answered as a newer build before. */
  @Test
  void aNodeThatWasRolledBackHoldsTheLevelBack() {
    assertThat(control.look().join().ready()).isTrue();
    nodes.get("n2").state = State.OLD;
    assertThat(control.raise().join().ready()).isFalse();
    nodes.values().forEach(node -> node.secondsKnown = 1_000_000);
    tick(3);
    assertThat(nodes.get("n1").noted).isEqualTo(PREVIOUS);
  }

  @Test
  void aDayAfterTheLastUpgradeTheLevelIsRaisedByItself() {
    nodes.values().forEach(node -> node.secondsKnown = Duration.ofDays(3).toSeconds());
    nodes.get("n2").secondsKnown = Duration.ofHours(23).toSeconds();
    tick(5);
    assertThat(meta.level()).isEqualTo(PREVIOUS);
    nodes.get("n2").secondsKnown = Duration.ofHours(24).toSeconds();
    tick(4);
    assertThat(meta.level()).isEqualTo(NEWEST);
  }

  @Test
  void aLongerDelayOrNeverLeavesTheRaiseToTheOperator() {
    nodes.values().forEach(node -> node.secondsKnown = Duration.ofDays(6).toSeconds());
    raiser = raiser(Optional.of(Duration.ofDays(7)));
    tick(5);
    raiser = raiser(Optional.empty());
    tick(5);
    assertThat(meta.level()).isEqualTo(PREVIOUS);

    assertThat(control.raise().join().ready()).isTrue();
    tick(2);
    assertThat(meta.level()).isEqualTo(NEWEST);
  }

  @Test
  void anOldBuildMayRegisterUntilTheLevelIsRaised() {
    replaceDisk("n3", State.OLD);
    assertThat(register("n3")).isCompleted();
    assertThat(meta.map().node("n3").orElseThrow().incarnation())
        .isEqualTo(nodes.get("n3").incarnation);
  }

  @Test
  void whoRegistersLaterHasToNoteTheLevelFirst() {
    nodes.values().forEach(node -> node.noted = NEWEST);
    tick(2);
    replaceDisk("n2", State.UP);
    assertThat(register("n2")).isCompleted();
    assertThat(nodes.get("n2").noted).isEqualTo(NEWEST);
    for (State unable : List.of(State.OLD, State.DOWN)) {
      replaceDisk("n3", unable);
      assertThatThrownBy(register("n3")::join)
          .hasCauseInstanceOf(GroupUnavailableException.class)
          .hasMessageContaining("n3");
    }
    assertThat(meta.map().node("n3").orElseThrow().index()).isZero();
  }

  /** It was let in a moment before, and its registration comes to the log first. */
  @Test
  void anOldBuildThatRegistersJustBeforeTheRaiseStopsIt() {
    nodes.values().forEach(node -> node.noted = NEWEST);
    meta.beforeProposal =
        () -> {
          replaceDisk("n3", State.OLD);
          Node node = nodes.get("n3");
          meta.execute(new MembershipCommand.RegisterIncarnation("n3", node.incarnation, 0));
        };
    tick(3);
    assertThat(meta.level()).isEqualTo(PREVIOUS);
    replaceDisk("n2", State.OLD);
    assertThat(register("n2")).as("the raise was given up").isCompleted();
  }

  @Test
  void anOldBuildCannotRegisterDuringTheRaise() {
    nodes.values().forEach(node -> node.noted = NEWEST);
    List<CompletableFuture<?>> registration = new ArrayList<>();
    meta.beforeProposal =
        () -> {
          replaceDisk("n3", State.WITHOUT_LEVELS);
          registration.add(register("n3"));
        };
    tick(1);
    assertThat(registration.get(0)).isCompletedExceptionally();
    assertThat(meta.level()).isEqualTo(NEWEST);
  }

  @Test
  void aNodeSaysWhenItsClusterNeedsANewerBuild() {
    List<Integer> needed = new ArrayList<>();
    LevelService service = nodes.get("n1").service(needed::add);
    service.serve(new LevelRequest(FORMATION.clusterId(), NEWEST + 1).encode()).join();
    assertThat(needed).containsExactly(NEWEST + 1);
    assertThat(nodes.get("n1").noted).isEqualTo(PREVIOUS);
    assertThat(service.serve(new LevelRequest(Formations.incarnation(9), 2).encode()))
        .isCompletedExceptionally();
    assertThat(service.serve(Bytes.of(1, 2))).isCompletedExceptionally();
    assertThat(nodes.get("n1").noted).isEqualTo(PREVIOUS);
  }

  @ParameterizedTest
  @EnumSource(names = {"BELOW_FLOOR", "NEVER_RAISED", "WITHOUT_LEVELS"})
  void anOldDirectoryWaitsWhileAnEarlierReleaseServesBelowTheFloor(State earlier) {
    nodes.values().forEach(node -> node.noted = PREVIOUS - 1);
    nodes.get("n3").state = earlier;
    assertThat(floorObstacle().orElseThrow())
        .contains("runs on n3.", "admin level raise", "stop all nodes");
    assertThat(nodes.values()).allMatch(node -> node.noted == PREVIOUS - 1);

    nodes.get("n3").state = State.DOWN;
    assertThat(floorObstacle()).isEmpty();
  }

  /** They may be serving with the earlier release, beyond a broken link. */
  @Test
  void anOldDirectoryWaitsWhileAMajorityIsSilent() {
    nodes.get("n2").state = State.DOWN;
    nodes.get("n3").state = State.DOWN;
    assertThat(floorObstacle().orElseThrow()).contains("waiting for n2, n3 to start");

    nodes.get("n2").state = State.OLD;
    assertThat(floorObstacle()).isEmpty();
  }

  @Test
  void aNodeThatJoinsBelowTheFloorCannotRegister() {
    replaceDisk("n3", State.BELOW_FLOOR);
    assertThat(register("n3")).isCompletedExceptionally();
  }

  /** A node of an earlier release ends when it is asked for that. */
  @Test
  void belowTheFloorAFollowerHasAllNoteIt() {
    SoloGroup old = new SoloGroup(ClusterMap.META_GROUP);
    old.leads = false;
    nodes.values().forEach(node -> node.noted = PREVIOUS - 1);
    new LevelRaiser(
            () -> Optional.of(meta.map()), () -> List.of(old), members, newcomers, Optional.empty())
        .tick(old.level());
    assertThat(nodes.values()).allMatch(node -> node.noted == PREVIOUS);
  }

  private Optional<String> floorObstacle() {
    return new FloorCheck(members).obstacle(meta.map()).join();
  }

  private LevelRaiser raiser(Optional<Duration> delay) {
    return new LevelRaiser(
        () -> Optional.of(meta.map()), () -> List.of(data, meta), members, newcomers, delay);
  }

  private void tick(int times) {
    for (int i = 0; i < times; i++) {
      raiser.tick(meta.level());
    }
  }

  private static LevelReport report(int level, int... newest) {
    List<LevelReport.Node> all = new ArrayList<>();
    for (int node = 0; node < newest.length; node++) {
      all.add(new LevelReport.Node("n" + (node + 1), newest[node], Optional.empty()));
    }
    return new LevelReport(level, NEWEST, all);
  }

  private void replaceDisk(String name, State state) {
    Node node = new Node(name, Formations.incarnation(100 + nodes.get(name).disks));
    node.disks = nodes.get(name).disks + 1;
    node.state = state;
    nodes.put(name, node);
  }

  private CompletableFuture<?> register(String name) {
    MembershipCommand.RegisterIncarnation command =
        new MembershipCommand.RegisterIncarnation(name, nodes.get(name).incarnation, 0);
    return newcomers.admit(
        command,
        () -> {
          meta.execute(command);
          return CompletableFuture.completedFuture(null);
        });
  }

  private PeerTransport transport() {
    return (address, kind, request, timeout) -> {
      assertThat(kind).isEqualTo(PeerMessageKind.FEATURE_LEVEL);
      return nodes.get(nameOf(address)).reply(request);
    };
  }

  private static String nameOf(NodeAddress address) {
    return FORMATION.members().stream()
        .filter(member -> member.raft().equals(address))
        .findFirst()
        .orElseThrow()
        .name();
  }

  private enum State {
    UP,
    DOWN,
    OLD,
    BELOW_FLOOR,
    NEVER_RAISED,
    WITHOUT_LEVELS
  }

  private static final class Node implements LevelFile {
    final String name;
    final String incarnation;
    State state = State.UP;
    int noted = PREVIOUS;
    long secondsKnown;
    int disks;

    Node(String name, String incarnation) {
      this.name = name;
      this.incarnation = incarnation;
    }

    LevelService service(java.util.function.IntConsumer tooOld) {
      Optional<String> cluster = Optional.of(FORMATION.clusterId());
      return new LevelService(
          () -> new LevelService.Self(name, incarnation, cluster),
          this,
          () -> secondsKnown,
          Runnable::run,
          tooOld);
    }

    CompletableFuture<Bytes> reply(Bytes request) {
      return switch (state) {
        case UP -> service(level -> {}).serve(request);
        case DOWN -> CompletableFuture.failedFuture(new PeerException("no answer in time", true));
        case OLD ->
            CompletableFuture.completedFuture(
                new LevelResponse(name, incarnation, PREVIOUS, PREVIOUS, secondsKnown).encode());
        case BELOW_FLOOR ->
            CompletableFuture.completedFuture(
                new LevelResponse(name, incarnation, PREVIOUS - 1, PREVIOUS - 1, 0).encode());
        case NEVER_RAISED ->
            CompletableFuture.completedFuture(
                new LevelResponse(name, incarnation, PREVIOUS, PREVIOUS - 1, 0).encode());
        case WITHOUT_LEVELS ->
            CompletableFuture.failedFuture(
                new PeerException("message kind 15 is not served yet", true));
      };
    }

    @Override
    public int level() {
      return noted;
    }

    @Override
    public void raise(int level) {
      noted = Math.max(noted, level);
    }
  }
}
