package io.raftwood.cluster.growth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GroupSplit;
import io.raftwood.cluster.GrowthGoal;
import io.raftwood.cluster.GrowthGoal.Target;
import io.raftwood.cluster.PinChoices;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterCommandCodec;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ClusterResultCodec;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.cluster.command.PlacementCommand;
import io.raftwood.cluster.command.ShardingCommand;
import io.raftwood.cluster.command.ShardingCommand.ChangeGrowth;
import io.raftwood.cluster.command.SplitStep;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.cluster.placement.PlacementRules;
import io.raftwood.fixtures.Formations;
import io.raftwood.fixtures.SortedMapView;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.CutCounts;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.OverlayBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Plans and steps, on the meta group's machine and simulated nodes. */
class GrowthTest {
  private static final long MIB = 1 << 20;

  private final SortedMapView store = new SortedMapView();
  private final ClusterMachine machine = new ClusterMachine();
  private final long[] slotBytes = new long[1024];
  private final Map<String, Long> free = new HashMap<>();
  private final Map<String, NodeUsage.State> states = new HashMap<>();
  private final Set<String> moving = new HashSet<>();

  private final List<CutCounts> seen = new ArrayList<>();
  private final List<DatabaseUsage> usages = new ArrayList<>();
  private final List<String> silent = new ArrayList<>();
  private Optional<String> guardFailure = Optional.empty();
  private int level = FeatureLevel.NEWEST;
  private final Random random = new Random(55);

  @Test
  void oneGroupBecomesFourOnSixNodes() {
    form(6);
    run(plan());

    assertThat(map().dataGroups())
        .extracting(GroupRecord::firstSlot)
        .containsExactly(0, 256, 512, 768);
    assertThat(loads().values()).hasSize(6).containsOnly(512 * MIB);
    assertThat(map().dataGroups())
        .extracting(group -> group.voters().get(0))
        .doesNotHaveDuplicates();
  }

  @Test
  void growthBalancesAnyNumberOfNodesAndIsIdempotent() {
    for (int nodes = 1; nodes <= 16; nodes++) {
      form(nodes);
      run(plan());

      assertThat(loads()).hasSize(nodes);
      assertThat(Collections.max(loads().values()))
          .as("%d nodes", nodes)
          .isLessThanOrEqualTo(Math.min(3, nodes) * 1024 * MIB * 6 / 5 / nodes);
      assertThat(plan().isMetBy(map())).as("%d nodes", nodes).isTrue();
    }
  }

  @Test
  void placementFollowsTheMeasuredSizes() {
    form(6);
    slotBytes[700] = 513 * MIB;
    run(plan());

    assertThat(Collections.max(loads().values())).isEqualTo(768 * MIB);
  }

  @Test
  void skewedClustersReachTheirGoal() {
    for (int round = 0; round < 30; round++) {
      form(3 + random.nextInt(7));
      random.ints(5, 0, 1024).forEach(slot -> slotBytes[slot] = random.nextInt(900) * MIB);
      int groups = 1 + random.nextInt(9);
      run(new GrowthPlanner(survey()).grow(OptionalInt.of(groups), false));

      assertThat(map().dataGroups()).hasSize(groups).allMatch(group -> group.voters().size() == 3);
    }
  }

  @Test
  void hustdbsTableForSixHostsHalvesTheOldNodes() {
    form(6);
    int[] borders = {0, 128, 256, 384, 512, 768, 1024};
    List<Target> table =
        IntStream.range(0, 6)
            .mapToObj(at ->
                new Target(
                    new SlotRange(borders[at], borders[at + 1]),
                    List.of("n" + (at + 1), "n" + ((at + 1) % 6 + 1))))
            .toList();
    run(new GrowthPlanner(survey()).table(table));

    assertThat(map().dataGroups())
        .map(group -> new Target(group.slots(), group.voters().subList(0, 2)))
        .isEqualTo(table);
    assertThat(loads().values()).containsOnly(512 * MIB);
  }

  @Test
  void aNodeWithoutFreeDiskGetsNothing() {
    form(5);
    free.put("n5", MIB);
    run(plan());
    assertThat(loads()).containsOnlyKeys("n1", "n2", "n3", "n4");

    form(4);
    free.put("n4", MIB);
    assertThatThrownBy(this::plan).hasMessageContaining("node n4 has too little free disk");
  }

  @Test
  void aSplitNeedsRoomForACopyAndACompaction() {
    form(6);
    apply(ChangeGrowth.of(map(), Optional.of(plan())));

    free.put("n2", 1500 * MIB);
    assertBlocked("to split data-0: 1500 MiB of 1537 MiB");
    free.put("n2", 1537 * MIB);
    assertThat(GrowthStep.next(survey()).flatMap(GrowthStep::command)).isPresent();
  }

  @Test
  void aPlanLeavesRoomForTheWritesBeforeItsSplit() {
    form(6);
    GroupRecord group = map().dataGroups().get(0);

    free.put("n2", 1537 * MIB);
    assertThat(survey().plannedSplitObstacle(group, 512, false).orElseThrow())
        .contains("1537 MiB of 1613 MiB");
    free.put("n2", 1613 * MIB);
    assertThat(survey().plannedSplitObstacle(group, 512, false)).isEmpty();
  }

  @Test
  void obstaclesBlockTheNextSplit() {
    form(6);
    GrowthGoal goal = plan();
    apply(ChangeGrowth.of(map(), Optional.of(goal)));

    see("MSET", 512, 513, 0);
    assertBlocked("MSET (1)");
    apply(ChangeGrowth.of(map(), Optional.of(new GrowthGoal(goal.targets(), true, true))));
    assertThat(GrowthStep.next(survey()).flatMap(GrowthStep::command)).isPresent();
    free.put("n2", 1000 * MIB);
    assertBlocked("node n2 has too little free disk to split data-0");
    states.put("data-0", NodeUsage.State.RESTORING);
    assertBlocked("data-0 is restoring");
    free.remove("n6");
    assertBlocked("node n6 is not up");
  }

  @Test
  void aGoalKeepsOtherMovesOutUntilItIsCancelled() {
    form(6);
    apply(ChangeGrowth.of(map(), Optional.of(plan())));
    ClusterCommand late = stepAfterDefaultPins().command().orElseThrow();
    assertThat(place("n1", "n2", "n4"))
        .isEqualTo(new ClusterResult.InvalidPlacement(PlacementRules.GROWING));

    apply(ChangeGrowth.of(map(), Optional.empty()));
    assertThat(apply(late)).isInstanceOf(ClusterResult.EpochMismatch.class);
    assertThat(place("n1", "n2", "n4")).isInstanceOf(ClusterResult.Accepted.class);
  }

  @Test
  void aGroupKeepsItsVotersWhileItIsCloned() {
    form(4);
    apply(new ShardingCommand.ChangeSplit(new SplitStep.Begin("data-0", 9)));
    apply(
        new ShardingCommand.ChangeSplit(
            new SplitStep.Clone("data-0", 9, map().votersOf("data-0"))));

    assertThat(place("n1", "n2", "n4").toString()).contains("data-0 is being split");
  }

  @Test
  void databasesThatAnyCutWouldBreakArePinnedAndSpread() {
    form(4);
    IntStream.rangeClosed(1, 4).forEach(database -> see("evalsha", 1, 1024, database));
    see("brpop", 10, 20, 5);
    Map.of(3, 700, 4, 2, 2, 1, 6, 100).forEach((database, mib) -> store(database, "data-0", mib));
    GrowthGoal goal = aimAt(4, false);

    PinPlan pins = new PinPlan(survey());
    assertThat(pins.steps())
        .hasSize(6)
        .contains("pin database 5 to slot 769, for brpop")
        .endsWith("pin the unused databases by default: 7, 8, 9, 10, 11, 12, 13, 14, 15");
    assertThat(pins.applied().bytes(goal.targets().get(0)) / MIB).isEqualTo(700 + 321 / 4);
    assertThat(String.join("\n", new GrowthAdvice(pins.applied()).warnings()))
        .contains("not 35 days", "reloading them: 6", "database 3 has 87 %");
    run(goal);
    assertThat(pinsByGroup(false)).hasToString("[[3], [4], [2], [1, 5]]");
  }

  @Test
  void laterGrowthSpreadsThePinsOfEachGroup() {
    form(4);
    IntStream.rangeClosed(1, 15).forEach(database -> see("exec", 1, 1024, database));
    run(aimAt(1, false));
    assertThat(pinsByGroup(false)).hasToString("[[]]");
    run(aimAt(2, false));
    List<Integer> lower = pinsByGroup(false).get(0);

    run(aimAt(8, false));
    assertThat(pinsByGroup(false)).map(List::size).containsOnly(1, 2);
    assertThat(survey().pinnedIn(new SlotRange(0, 512))).isEqualTo(lower);
  }

  @Test
  void databaseZeroIsRefusedAndForceStillPinsTheOthers() {
    form(4);
    store(7, "data-0", 1);
    see("mset", 1, 1024, 0);
    aimAt(2, false);
    assertBlocked("mset (1). Database 0 cannot be pinned: move the application");
    assertBlocked("export --database 0', 'raftwood import --to-database N', and /db/N/");

    GrowthGoal forced = aimAt(2, true);
    guardFailure = Optional.of("incomplete");
    assertBlocked("incomplete");
    guardFailure = Optional.empty();
    see("evalsha", 1, 1024, 7);
    run(forced);
    assertThat(pinsByGroup(false)).hasToString("[[7], []]");
  }

  @Test
  void requestsAcrossDatabasesAreRefusedUntilTheseShareASlot() {
    form(4);
    see("evalsha", 1, 1024, 1);
    see("move", 1, 2, 1, 2);
    GrowthGoal goal = aimAt(2, false);
    assertBlocked("Stop using databases 1, 2 in one request");

    apply(new ShardingCommand.SetPins(Map.of(1, 9, 2, 9), Set.of()));
    run(goal);
    assertThat(pinsByGroup(false)).hasToString("[[1, 2], []]");
  }

  @Test
  void databasesThatShareASlotStayTogetherWithoutASeenRequest() {
    form(4);
    apply(new ShardingCommand.SetPins(Map.of(1, 9, 2, 9, 3, 10), Set.of()));
    run(aimAt(4, false));
    assertThat(pinsByGroup(false)).hasToString("[[1, 2], [3], [], []]");
  }

  @Test
  void requestsWhoseDatabasesAreNotToldApartCountInEveryGroup() {
    form(4);
    apply(new ShardingCommand.SetPins(Map.of(1, 9, 2, 600), Set.of()));
    run(aimAt(2, false));
    see("other", 1, 1024, IntStream.range(0, 16).toArray());
    assertThat(survey().brokenAt(256)).hasSize(1);
  }

  @Test
  void afterASplitADatabaseIsPinnedOnlyWhereAllItsKeysAre() {
    form(4);
    store(1, "data-0", 1);
    run(aimAt(2, false));
    see("evalsha", 1, 1024, 1);
    store(1, "data-1", 1);
    GrowthGoal goal = aimAt(4, false);
    assertBlocked("Database 1 has data in several groups");

    usages.remove(0);
    silent.add("data-0");
    assertBlocked("data-0 has not reported its databases");
    silent.clear();
    run(goal);
    assertThat(pinsByGroup(false)).hasToString("[[], [], [1], []]");
  }

  @Test
  void theFirstSplitPinsTheUnusedDatabasesInTurnOnceAllAreKnown() {
    form(4);
    store(4, "data-0", 1);
    see("move", 1, 2, 5, 6);
    apply(new ShardingCommand.SetPins(Map.of(), Set.of(7)));
    silent.add("data-0");
    GrowthGoal goal = aimAt(3, false);
    assertBlocked("data-0 has not reported its databases");
    silent.clear();
    run(goal);

    assertThat(pinsByGroup(true)).hasToString("[[1, 8, 11, 14], [2, 9, 12, 15], [3, 10, 13]]");
    assertThat(pinsByGroup(false)).hasToString("[[], [], []]");
  }

  @Test
  void laterGrowthSpreadsDefaultPinsInUseFirstAndAddsNone() {
    form(4);
    run(aimAt(2, false));
    apply(new ShardingCommand.SetPins(Map.of(), Set.of(15)));
    apply(new ShardingCommand.RuleChecked(map().sharding().ruleChange().version(), ""));
    apply(new ShardingCommand.RuleChecked(map().sharding().ruleChange().version(), ""));
    assertThat(survey().pinnedIn(new SlotRange(0, 256))).contains(1, 5);
    store(1, "data-0", 1);
    store(5, "data-0", 1);
    run(aimAt(4, false));

    assertThat(pinsByGroup(true)).map(List::size).containsExactlyInAnyOrder(3, 3, 4, 4);
    assertThat(pinsByGroup(true)).noneMatch(pins -> pins.containsAll(List.of(1, 5)));
    assertThat(map().sharding().rule().pinOf(15)).isEmpty();
  }

  @Test
  void aClusterThatHasSplitAtAnEarlierLevelGetsNoDefaultPins() {
    form(4);
    level = Feature.HTTP_DATABASES.level() - 1;
    run(aimAt(2, false));
    level = FeatureLevel.NEWEST;
    run(aimAt(4, false));

    assertThat(map().sharding().rule().pins()).isEmpty();
    assertThat(map().sharding().choices()).isEqualTo(PinChoices.NONE);
  }

  @Test
  void aSingleSplitSpreadsDefaultPinsOverAllSlots() {
    form(4);
    store(2, "data-0", 1);

    assertThat(DefaultPins.ofSingleSplit(survey()))
        .hasSize(14)
        .containsAllEntriesOf(Map.of(1, 0, 3, 512, 4, 256, 5, 768));
  }

  /** A request that the cuts from {@code from} to before {@code to} would break. */
  private void see(String command, int from, int to, int... databases) {
    int bits = Arrays.stream(databases).map(database -> 1 << database).sum();
    seen.add(
        new CutCounts(
            new CutCounts.Kind(command, bits, SlotRule.WHOLE_NAME),
            List.of(
                new CutCounts.Run(CutCounts.ANY_CUT, 1, 1, 0), new CutCounts.Run(from, to, 1, 0))));
  }

  private void store(int database, String group, long mib) {
    usages.add(new DatabaseUsage(database, group, 1, mib * MIB));
  }

  private GrowthGoal aimAt(int groups, boolean forced) {
    GrowthGoal goal = new GrowthPlanner(survey()).grow(OptionalInt.of(groups), forced);
    apply(ChangeGrowth.of(map(), Optional.of(goal)));
    return goal;
  }

  private List<List<Integer>> pinsByGroup(boolean byDefault) {
    Sharding sharding = map().sharding();
    return map().dataGroups().stream()
        .map(group -> survey().pinnedIn(group.slots()))
        .map(pinned -> pinned.stream().filter(n -> sharding.hasDefaultPin(n) == byDefault).toList())
        .toList();
  }

  private ClusterResult place(String... voters) {
    return apply(
        new PlacementCommand.ChangePlacement(
            List.of(), List.of(new GroupPreference("data-0", List.of(voters))), 0));
  }

  private GrowthStep stepAfterDefaultPins() {
    GrowthStep.next(survey())
        .flatMap(GrowthStep::command)
        .filter(ShardingCommand.SetDefaultPins.class::isInstance)
        .ifPresent(this::apply);
    return GrowthStep.next(survey()).orElseThrow();
  }

  private void assertBlocked(String why) {
    GrowthStep step = stepAfterDefaultPins();
    assertThat(step.blocked()).isTrue();
    assertThat(step.text()).contains(why);
  }

  private void form(int nodes) {
    store.rows().clear();
    free.clear();
    Arrays.fill(slotBytes, MIB);
    apply(new MembershipCommand.FormCluster(Formations.of(nodes, 1)));
    map().nodes().forEach(node -> free.put(node.name(), MIB * MIB));
  }

  private GrowthGoal plan() {
    return new GrowthPlanner(survey()).grow(OptionalInt.empty(), false);
  }

  /** Trims and copies end at random. */
  private void run(GrowthGoal goal) {
    apply(ChangeGrowth.of(map(), Optional.of(goal)));
    for (int tick = 0; map().sharding().isGrowing(); tick++) {
      assertThat(tick).isLessThan(2_000);
      GrowthStep.next(survey()).flatMap(GrowthStep::command).ifPresent(this::take);
      apply(new ShardingCommand.RuleChecked(map().sharding().ruleChange().version(), ""));
      states.keySet().removeIf(group -> random.nextInt(3) == 0);
      moving.removeIf(group -> random.nextInt(3) == 0);
    }
    assertThat(GrowthStep.next(survey())).isEmpty();
  }

  private void take(ClusterCommand command) {
    List<GroupPreference> wishes =
        command instanceof ChangeGrowth change ? change.groups() : List.of();
    for (GroupPreference wish : wishes) {
      List<String> before = map().group(wish.group()).orElseThrow().voters();
      assertThat(states).doesNotContainKey(wish.group());
      assertThat(moving).doesNotContain(wish.group());
      assertThat(before)
          .as("the slot table names nodes with the data")
          .containsAll(wish.voters().subList(0, 2));
      if (!before.containsAll(wish.voters())) {
        moving.add(wish.group());
      }
    }
    assertThat(apply(command)).isInstanceOf(ClusterResult.Accepted.class);
    assertThat(moving)
        .map(group -> map().group(group).orElseThrow().voters().get(2))
        .doesNotHaveDuplicates();
    map().sharding().pending().ifPresent(this::split);
  }

  private void split(GroupSplit split) {
    apply(
        new ShardingCommand.ChangeSplit(
            new SplitStep.Clone(split.parent(), split.cut(), map().votersOf(split.parent()))));
    apply(new ShardingCommand.ChangeSplit(new SplitStep.Finish(split.parent(), split.cut(), 1)));
    assertThat(states.put(split.parent(), NodeUsage.State.TRIMMING)).isNull();
    states.put(split.child(), NodeUsage.State.TRIMMING);
  }

  private Survey survey() {
    ClusterMap map = map();
    Map<String, NodeUsage> nodes = new HashMap<>();
    free.forEach((node, bytes) ->
        nodes.put(node, new NodeUsage(bytes, DiskSpace.AMPLE, replicas(map, node))));
    Map<String, String> leaders = new HashMap<>();
    map.dataGroups().forEach(group -> leaders.put(group.name(), group.voters().get(0)));
    Set<String> placed = new HashSet<>(leaders.keySet());
    placed.removeAll(moving);
    return new Survey(
        map,
        nodes,
        leaders,
        placed,
        new SplitGuard(seen, Duration.ZERO, guardFailure),
        new Census(map, usages, silent),
        level);
  }

  private List<NodeUsage.Replica> replicas(ClusterMap map, String node) {
    return map.dataGroups().stream()
        .filter(group -> group.hostedBy(node))
        .map(group ->
            new NodeUsage.Replica(
                group.name(),
                bytes(group),
                map.sharding().slotEpochOf(group.name()),
                states.getOrDefault(group.name(), NodeUsage.State.SETTLED),
                0))
        .toList();
  }

  private long bytes(GroupRecord group) {
    return Arrays.stream(slotBytes, group.firstSlot(), group.endSlot()).sum();
  }

  private Map<String, Long> loads() {
    Map<String, Long> loads = new TreeMap<>();
    map()
        .dataGroups()
        .forEach(
            group -> group.voters().forEach(node -> loads.merge(node, bytes(group), Long::sum)));
    return loads;
  }

  private ClusterMap map() {
    return ClusterMachine.decodeReply(
            machine.query(new QueryContext(store, 0), ClusterMachine.mapQuery().payload()))
        .orElseThrow();
  }

  private ClusterResult apply(ClusterCommand command) {
    OverlayBatch batch = new OverlayBatch(store);
    Bytes result =
        machine.apply(new ApplyContext(batch, 1, 0, level), ClusterCommandCodec.encode(command));
    store.commit(batch);
    return ClusterResultCodec.decode(result);
  }
}
