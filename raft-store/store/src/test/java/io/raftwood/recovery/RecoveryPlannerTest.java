package io.raftwood.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.StoredReplicaState;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.slot.SlotRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Plans for what is left of five nodes: meta on all, data-0 on n1 n2 n3, data-1 on n2 n3 n4. */
class RecoveryPlannerTest {
  private static final Formation FORMATION = Formations.of(5, 2);
  private static final ClusterMap MAP = InitialPlacement.of(FORMATION);

  private final AtomicInteger ids = new AtomicInteger(1000);

  @Test
  void theLogWithTheHighestTermWinsThenTheLongest() {
    RecoveryPlan plan =
        plan(
            facts(
                3,
                log("meta", 4, 20, 1, 2, 3, 4, 5),
                log("data-0", 2, 9, 1, 2, 3),
                log("data-1", 5, 30, 2, 3, 4)),
            facts(4, log("meta", 5, 11, 1, 2, 3, 4, 5), log("data-1", 5, 31, 2, 3, 4)));

    assertThat(plan.choice("meta").orElseThrow().node()).isEqualTo("n4");
    assertThat(plan.choice("data-0").orElseThrow().node()).isEqualTo("n3");
    assertThat(plan.choice("data-1").orElseThrow())
        .isEqualTo(
            new RecoveryPlan.Choice("data-1", "n4", 5, 31, List.of("n2"), List.of("n3 at 5/30")));
    assertThat(plan.lost()).containsExactly("n1", "n2", "n5");
    assertThat(plan.phrase()).isEqualTo("lose n1 n2 n5");
    assertThat(plan.formerClusterId()).isEqualTo(FORMATION.clusterId());
    assertThat(plan.formation().members()).extracting("name").containsExactly("n3", "n4");
    assertThat(plan.formation().members())
        .as("nobody founds a group by it")
        .noneMatch(FORMATION.members()::contains);
    assertThat(RecoveryAccount.lines(plan))
        .contains(
            "given up: n1, n2, n5",
            "data-1: the log of n4, last entry 5/31 (term/index); voters dropped: n2;"
                + " other logs: n3 at 5/30");
  }

  @Test
  void amongEqualsTheFirstWinsAndIsNamedOnce() {
    RecoveryPlan plan =
        plan(
            facts(3, log("meta", 4, 20, 1, 2, 3, 4, 5), log("data-0", 1, 1, 1, 2, 3)),
            facts(4, log("meta", 4, 20, 1, 2, 3, 4, 5), log("data-1", 1, 1, 2, 3, 4)));

    assertThat(plan.choice("meta").orElseThrow().node()).isEqualTo("n3");
    assertThat(plan.choice("meta").orElseThrow().others()).containsExactly("n4 at 4/20");
  }

  @Test
  void aMajorityOfEveryGroupNeedsNoRecovery() {
    List<StoredReplicaState> all =
        List.of(
            log("meta", 1, 1, 1, 2, 3, 4, 5),
            log("data-0", 1, 1, 1, 2, 3),
            log("data-1", 1, 1, 2, 3, 4));

    assertThatThrownBy(() -> plan(facts(2, all), facts(3, all), facts(4, all)))
        .isInstanceOf(RecoveryRefusedException.class)
        .hasMessageContaining("every group still has a majority")
        .hasMessageContaining("n2, n3, n4");
  }

  @Test
  void whileAConfigurationIsJointBothMajoritiesCount() {
    StoredReplicaState joint =
        new StoredReplicaState(
            "data-0", 1, 1, List.of(peer(3)), List.of(peer(1), peer(2), peer(3)));

    assertThat(joint.electable(List.of(peer(3)))).isFalse();
    assertThat(joint.electable(List.of(peer(2), peer(3)))).isTrue();
  }

  @Test
  void aGroupThatNobodyHasEndsIt() {
    assertThatThrownBy(() -> plan(facts(5, log("meta", 1, 1, 1, 2, 3, 4, 5))))
        .isInstanceOf(RecoveryRefusedException.class)
        .hasMessageContaining("n5 has anything of data-0, data-1: it was on n1, n2, n3, n4")
        .hasMessageContaining("--assist");
  }

  @Test
  void aDiskThatTheMapDoesNotListEndsIt() {
    SurvivorState facts = facts(3, log("meta", 1, 1, 1, 2, 3, 4, 5));
    SurvivorState replaced =
        new SurvivorState(
            "n3", Formations.incarnation(55), facts.peer(), FORMATION, facts.map(), List.of());

    assertThatThrownBy(() -> plan(replaced))
        .isInstanceOf(RecoveryRefusedException.class)
        .hasMessageContaining("does not list the disk of node 'n3'");
  }

  @Test
  void anInterruptedRecoveryIsTakenUpUnderTheSameClusterId() {
    List<StoredReplicaState> logs =
        List.of(
            log("meta", 1, 1, 1, 2, 3, 4, 5),
            log("data-0", 1, 1, 1, 2, 3),
            log("data-1", 1, 1, 2, 3, 4));
    Formation first = plan(facts(3, logs)).formation();
    SurvivorState adopted =
        new SurvivorState("n3", Formations.incarnation(3), peer(3), first, Optional.of(MAP), logs);

    assertThat(plan(adopted).formation()).isEqualTo(first);

    ClusterMap grown = new ClusterMap(first.clusterId(), 9, MAP.nodes(), MAP.groups(), MAP.cache());
    SurvivorState later =
        new SurvivorState(
            "n3", Formations.incarnation(3), peer(3), first, Optional.of(grown), logs);
    assertThat(plan(later).formation()).as("another loss").isNotEqualTo(first);
  }

  @Test
  void survivorsAreOrderedMetaFirstAndAllAdoptBeforeAnyLeads() {
    RecoveryPlan plan =
        plan(
            facts(3, log("meta", 1, 1, 1, 2, 3, 4, 5), log("data-0", 1, 1, 1, 2, 3)),
            facts(4, log("meta", 1, 2, 1, 2, 3, 4, 5), log("data-1", 1, 1, 2, 3, 4)));
    List<String> account = new ArrayList<>();

    new Recovery(plan, List.of(survivor(3), survivor(4)), account::add).run();

    assertThat(account)
        .containsExactly(
            "n3: ADOPT ",
            "n4: ADOPT ",
            "n4: LEAD meta",
            "n3: LEAD data-0",
            "n4: LEAD data-1",
            "n3: FINISH ",
            "n4: FINISH ");
  }

  @Test
  void messagesComeBackAsTheyWere() {
    SurvivorState facts =
        facts(3, log("meta", 4, 20, 1, 2, 3, 4, 5), log("data-0", 1, 2, 3), log("data-1", 1, 2, 3));
    assertThat(RecoveryMessages.decodeFacts(RecoveryMessages.encode(facts))).isEqualTo(facts);
    RecoveryPlan plan = plan(facts);
    RecoveryStep step = RecoveryStep.lead("data-0");
    Bytes encoded = RecoveryMessages.encode(step, plan);
    assertThat(RecoveryMessages.decodeStep(encoded))
        .isEqualTo(new RecoveryMessages.Order(step, plan));
    for (int length = 0; length < encoded.length(); length++) {
      Bytes cut = encoded.slice(0, length);
      assertThatThrownBy(() -> RecoveryMessages.decodeStep(cut))
          .isInstanceOf(MalformedBytesException.class);
    }
  }

  @Test
  void aSplitThatIsOnlyInTheParentsLogIsDoneWhereThatLogIs() {
    SurvivorState facts = withChild(facts(3, formedLogs()), SlotRule.WHOLE_NAME, 1);
    RecoveryPlan plan = plan(facts);

    assertThat(plan.groups())
        .extracting(RecoveryPlan.Choice::group)
        .containsExactly("meta", "data-0", "data-1", "data-2");
    assertThat(MAP.caughtUpWith(plan.sharding().orElseThrow()).dataGroups())
        .extracting(GroupRecord::firstSlot)
        .containsExactly(0, 100, 512);
    assertThat(RecoveryAccount.lines(plan))
        .anyMatch(line -> line.startsWith("data-2: no log is left; starts from data-0 on n3"));
    assertThat(RecoveryMessages.decodeFacts(RecoveryMessages.encode(facts))).isEqualTo(facts);
    assertThat(
            RecoveryMessages.decodeStep(
                    RecoveryMessages.encode(RecoveryStep.discard("data-2"), plan))
                .plan())
        .isEqualTo(plan);
  }

  @Test
  void aChildsLogWinsOverItsSeedAndItsSeedOverTheParent() {
    SurvivorState parent = facts(3, formedLogs());
    SurvivorState seed = withChild(facts(1, log("data-2", 0, 0, 1, 2, 3)), SlotRule.WHOLE_NAME, 1);
    assertThat(plan(parent, seed).isChosen("data-2", "n1")).isTrue();

    RecoveryPlan plan = plan(parent, seed, facts(5, log("data-2", 2, 9, 2, 4, 5)));
    assertThat(plan.isChosen("data-2", "n5")).isTrue();
    assertThat(plan.discarded()).containsExactly(new RecoveryPlan.Replica("data-2", "n1"));
  }

  @Test
  void theSeedOfTheSplitWinsOverOneThatAnInterruptedRecoveryTookFromAnOlderParent() {
    SurvivorState interrupted =
        facts(
            3,
            log("meta", 2, 5, 3),
            log("data-0", 2, 5, 3),
            log("data-1", 1, 1, 2, 3, 4),
            log("data-2", 0, 0, 3));
    SurvivorState seed = withChild(facts(1, log("data-2", 0, 0, 1, 2, 3)), SlotRule.WHOLE_NAME, 1);
    RecoveryPlan plan = plan(withChild(interrupted, SlotRule.WHOLE_NAME, 1), seed);
    assertThat(plan.discarded()).containsExactly(new RecoveryPlan.Replica("data-2", "n3"));
    assertThat(plan.isChosen("data-2", "n1")).isTrue();
  }

  @Test
  void replicasThatCouldElectASecondLeaderAreDiscardedAlsoAfterAnInterruption() {
    List<StoredReplicaState> led =
        List.of(log("meta", 2, 5, 3), log("data-0", 2, 5, 3), log("data-1", 2, 5, 3));
    StoredReplicaState former = log("data-0", 1, 1, 1, 2, 3);

    assertThat(plan(facts(3, led), facts(1, former), facts(2, former)).discarded())
        .containsExactly(
            new RecoveryPlan.Replica("data-0", "n1"), new RecoveryPlan.Replica("data-0", "n2"));
  }

  @Test
  void aRuleThatOnlyTheGroupsKnowComesWithANewSlotEpoch() {
    Sharding sharding =
        plan(withChild(facts(3, formedLogs()), SlotRule.HASH_TAGS, 3)).sharding().orElseThrow();

    assertThat(sharding.rule()).isEqualTo(SlotRule.HASH_TAGS);
    assertThat(sharding.ruleChange().isInProgress()).isFalse();
    assertThat(sharding.slotEpochOf("data-1"))
        .isEqualTo(sharding.slotEpochOf("data-2"))
        .isGreaterThan(3);
  }

  @Test
  void aPinThatOnlyTheGroupsKnowIsKept() {
    SlotRule pinned = SlotRule.WHOLE_NAME.withPin(3, 200);
    Sharding sharding = plan(withChild(facts(3, formedLogs()), pinned, 1)).sharding().orElseThrow();

    assertThat(sharding.rule()).isEqualTo(pinned);
  }

  private static List<StoredReplicaState> formedLogs() {
    return List.of(
        log("meta", 1, 1, 1, 2, 3, 4, 5),
        log("data-0", 1, 1, 1, 2, 3),
        log("data-1", 1, 1, 2, 3, 4));
  }

  /** With a trace of data-2, split off at slot 100. */
  private static SurvivorState withChild(SurvivorState facts, SlotRule rule, int slotEpoch) {
    KernelCommand.Split split =
        new KernelCommand.Split("data-2", 100, rule, slotEpoch, List.of(peer(3)));
    return new SurvivorState(
        facts.node(),
        facts.incarnation(),
        facts.peer(),
        FORMATION,
        facts.map(),
        facts.replicas(),
        List.of(SurvivorState.Slots.ofChild(split)),
        Optional.empty(),
        List.of());
  }

  private RecoveryPlan plan(SurvivorState... survivors) {
    return RecoveryPlanner.plan(
        List.of(survivors), () -> Formations.incarnation(ids.incrementAndGet()));
  }

  private static Survivor survivor(int number) {
    return new Survivor() {
      @Override
      public SurvivorState facts() {
        return RecoveryPlannerTest.facts(number);
      }

      @Override
      public String execute(RecoveryStep step, RecoveryPlan plan) {
        return step.kind() + " " + step.group();
      }
    };
  }

  private static SurvivorState facts(int number, StoredReplicaState... logs) {
    return facts(number, List.of(logs));
  }

  private static SurvivorState facts(int number, List<StoredReplicaState> logs) {
    return new SurvivorState(
        "n" + number,
        Formations.incarnation(number),
        peer(number),
        FORMATION,
        Optional.of(MAP),
        logs);
  }

  private static StoredReplicaState log(String group, long term, long index, int... voters) {
    List<PeerId> peers = new ArrayList<>();
    for (int voter : voters) {
      peers.add(peer(voter));
    }
    return new StoredReplicaState(group, term, index, peers, List.of());
  }

  private static PeerId peer(int number) {
    return MAP.nodes().get(number - 1).peer();
  }
}
