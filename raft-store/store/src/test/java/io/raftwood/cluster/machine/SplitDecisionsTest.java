package io.raftwood.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterCommandCodec;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ClusterResultCodec;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.cluster.command.ShardingCommand;
import io.raftwood.cluster.command.SplitStep;
import io.raftwood.cluster.growth.Census;
import io.raftwood.fixtures.Formations;
import io.raftwood.fixtures.SortedMapView;
import io.raftwood.level.FeatureLevel;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.slot.DatabaseKey;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageBatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SplitDecisionsTest {
  private static final String PARENT = "data-0";

  private final StorageBatch rows = new OverlayBatch(new SortedMapView());

  @BeforeEach
  void form() {
    apply(new MembershipCommand.FormCluster(Formations.of(3, 2)));
  }

  @Test
  void theChildTakesItsPlaceInSlotOrderAndEveryStepCanBeRepeated() {
    List<SplitStep> steps = steps(100);
    for (SplitStep step : steps) {
      assertThat(take(step)).isEqualTo(new ClusterResult.Accepted(map().epoch(), true));
      assertThat(take(step)).isEqualTo(new ClusterResult.Accepted(map().epoch(), false));
    }
    ClusterMap done = map();
    steps.forEach(this::take);

    assertThat(map()).isEqualTo(done);
    assertThat(done.dataGroups())
        .extracting(group ->
            group.name()
                + " "
                + group.firstSlot()
                + " "
                + done.sharding().slotEpochOf(group.name()))
        .containsExactly("data-0 0 1", "data-2 100 1", "data-1 512 0");
    assertThat(done.sharding().originOf("data-2").orElseThrow().revision()).isEqualTo(77);
  }

  @Test
  void aSplitCanBeCancelledUntilItsParentMayBeCloned() {
    take(steps(100).get(0));
    take(new SplitStep.Cancel(PARENT, 100));
    assertThat(map().sharding().pending()).isEmpty();
    assertRefused(steps(100).get(1));

    steps(100).subList(0, 2).forEach(this::take);
    assertRefused(new SplitStep.Cancel(PARENT, 100));
  }

  @Test
  void impossibleStepsChangeNothing() {
    IntStream.of(0, 512, 513, 65_535)
        .forEach(cut -> assertRefused(new SplitStep.Begin(PARENT, cut)));
    Stream.of("meta", "cache-0", "").forEach(group -> assertRefused(new SplitStep.Begin(group, 1)));
    take(steps(100).get(0));
    assertRefused(new SplitStep.Begin("data-1", 600));
    assertRefused(new SplitStep.Clone(PARENT, 100, map().votersOf(PARENT).subList(0, 2)));
    assertRefused(steps(100).get(2));
  }

  @Test
  void theNumberOfGroupsIsBounded() {
    for (int groups = 2; groups < Sharding.DATA_GROUPS_MAX; groups++) {
      steps(500 - groups).forEach(this::take);
    }

    assertThat(map().dataGroups()).hasSize(Sharding.DATA_GROUPS_MAX);
    assertRefused(new SplitStep.Begin(PARENT, 1));
  }

  @Test
  void requestsAreRoutedToTheChildOnceTheParentHasSaidSoAndNeverBack() {
    ClusterDirectory directory = new ClusterDirectory();
    steps(100).subList(0, 2).forEach(this::take);
    directory.offer(map());
    directory.moved("data-1", 0);
    assertThat(directory.groupOfSlot(100).map(GroupRecord::name)).contains(PARENT);

    directory.moved(PARENT, 0);
    apply(new MembershipCommand.RevokeCertificates("n1", 5));
    assertThat(directory.offer(map())).isTrue();

    assertThat(directory.groupOfSlot(100).map(GroupRecord::name)).contains("data-2");
    assertThat(directory.slotEpochOf(PARENT)).isEqualTo(1);
    assertThat(directory.map().orElseThrow().group("data-2")).isEmpty();
  }

  @Test
  void aSplitAndAChangeOfTheRuleExcludeEachOther() {
    ClusterCommand on = new ShardingCommand.SetRule(SlotRule.HASH_TAGS, false);
    take(new SplitStep.Begin(PARENT, 100));
    assertThat(apply(on)).isInstanceOf(ClusterResult.InvalidPlacement.class);
    steps(100).forEach(this::take);
    apply(on);
    assertRefused(new SplitStep.Begin(PARENT, 50));
    apply(new ShardingCommand.RuleChecked(1, ""));
    apply(new ShardingCommand.RuleChecked(1, ""));
    assertThat(map().sharding().rule()).isEqualTo(SlotRule.WHOLE_NAME);
    apply(new ShardingCommand.RuleChecked(2, ""));
    assertThat(map().sharding().rule()).isEqualTo(SlotRule.HASH_TAGS);
    steps(50).forEach(this::take);
    assertThat(Stream.of(PARENT, "data-1", "data-2").map(map().sharding()::slotEpochOf))
        .containsExactly(4, 3, 3);
  }

  @Test
  void aCancelledChangeLiftsItsFenceAndOverridesTheDefault() {
    apply(new ShardingCommand.SetRule(SlotRule.HASH_TAGS, true));
    apply(new ShardingCommand.RuleChecked(1, ""));
    apply(new ShardingCommand.SetRule(SlotRule.WHOLE_NAME, false));
    apply(new ShardingCommand.RuleChecked(2, ""));
    apply(new ShardingCommand.SetRule(SlotRule.HASH_TAGS, true));
    assertThat(map().sharding().rule()).isEqualTo(SlotRule.WHOLE_NAME);
    assertThat(map().sharding().ruleChange().isInProgress()).isFalse();
    assertThat(map().sharding().slotEpoch()).isEqualTo(2);
  }

  @Test
  void aPinHoldsBackOnlyTheKeysThatChangeTheirGroup() {
    ClusterCommand pin = new ShardingCommand.SetPins(Map.of(3, 700), Set.of());
    apply(pin);
    apply(new ShardingCommand.RuleChecked(1, ""));
    assertThat(apply(pin)).isEqualTo(new ClusterResult.Accepted(map().epoch(), false));
    assertRefused(new SplitStep.Begin(PARENT, 50));
    assertThat(apply(new ShardingCommand.SetRule(SlotRule.HASH_TAGS, false)))
        .isInstanceOf(ClusterResult.InvalidPlacement.class);
    assertThat(List.of(groupOf(3, "a"), groupOf(3, "zz"), groupOf(4, "a")))
        .containsExactly("none", "data-1", PARENT);
    apply(new ShardingCommand.RuleChecked(2, ""));
    assertThat(groupOf(3, "a")).isEqualTo("data-1");
  }

  @Test
  void aPinOutlivesACancelledUnpinAndAChangeOfHashTags() {
    ClusterCommand pin = new ShardingCommand.SetPins(Map.of(3, 700), Set.of());
    apply(pin);
    passChecks();
    apply(new ShardingCommand.SetPins(Map.of(), Set.of(3)));
    apply(pin);
    passChecks();
    apply(new ShardingCommand.SetRule(SlotRule.HASH_TAGS, false));
    passChecks();
    assertThat(map().sharding().rule()).isEqualTo(SlotRule.HASH_TAGS.withPin(3, 700));
  }

  @Test
  void pinsOfEmptyDatabasesSpreadOverGroupsAndTheirFutureHalves() {
    for (int database : List.of(1, 2, 3, 4, 2)) {
      int slot = new Census(map(), List.of(), List.of()).slotFor(database, Optional.empty());
      apply(new ShardingCommand.SetPins(Map.of(database, slot), Set.of()));
      passChecks();
    }
    assertThat(map().sharding().rule().pins()).isEqualTo(Map.of(1, 0, 2, 512, 3, 256, 4, 768));
  }

  @Test
  void anEarlierLevelStoresNoChoices() {
    assertThat(apply(new ShardingCommand.SetPins(Map.of(), Set.of(3))))
        .isEqualTo(new ClusterResult.Accepted(1, false));
    assertThat(map().sharding()).isEqualTo(Sharding.INITIAL);
  }

  private void passChecks() {
    while (map().sharding().ruleChange().isInProgress()) {
      apply(new ShardingCommand.RuleChecked(map().sharding().ruleChange().version(), ""));
    }
  }

  private String groupOf(int database, String key) {
    ClusterDirectory directory = new ClusterDirectory();
    directory.offer(map());
    return directory
        .groupOf(new DatabaseKey(database, Bytes.utf8(key)))
        .map(GroupRecord::name)
        .orElse("none");
  }

  private List<SplitStep> steps(int cut) {
    return List.of(
        new SplitStep.Begin(PARENT, cut),
        new SplitStep.Clone(PARENT, cut, map().votersOf(PARENT)),
        new SplitStep.Finish(PARENT, cut, 77));
  }

  private void assertRefused(SplitStep step) {
    ClusterMap before = map();
    assertThat(take(step)).as("%s", step).isInstanceOf(ClusterResult.InvalidPlacement.class);
    assertThat(map()).isEqualTo(before);
  }

  private ClusterResult take(SplitStep step) {
    return apply(new ShardingCommand.ChangeSplit(step));
  }

  private ClusterResult apply(ClusterCommand command) {
    return ClusterResultCodec.decode(
        new ClusterMachine()
            .apply(
                new ApplyContext(rows, 1, 0, FeatureLevel.RELEASE_1_0),
                ClusterCommandCodec.encode(command)));
  }

  private ClusterMap map() {
    return new ClusterState(rows).map().orElseThrow();
  }
}
