package io.raftwood.membership.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterCommandCodec;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ClusterResultCodec;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.cluster.command.ShardingCommand;
import io.raftwood.cluster.growth.DefaultPins;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.fixtures.Formations;
import io.raftwood.fixtures.SortedMapView;
import io.raftwood.level.FeatureLevel;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.meta.MetaClient;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.DatabaseKey;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageBatch;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A founder of two groups, on the meta group's machine. The key a has slot 97, and zz 832. */
class FirstDefaultsTest implements MetaClient, MetaLevel {
  private final StorageBatch rows = new OverlayBatch(new SortedMapView());
  private final ClusterDirectory directory = new ClusterDirectory();
  private final FirstDefaults defaults = new FirstDefaults(directory, this, this);
  private int level = FeatureLevel.NEWEST;
  private boolean mixed;

  @BeforeEach
  void form() {
    apply(new MembershipCommand.FormCluster(Formations.of(3, 2)));
  }

  @Test
  void keysThatAPinWillMoveWaitForItFromTheStart() {
    level = FeatureLevel.OLDEST_SERVED;
    settle();
    assertThat(defaults.areDue()).isTrue();
    assertThat(List.of(groupOf(0, "zz"), groupOf(1, "zz"), groupOf(1, "a"), groupOf(2, "a")))
        .containsExactly("data-1", "none", "data-0", "none");

    level = FeatureLevel.NEWEST;
    settle();
    assertThat(defaults.areDue()).isFalse();
    assertThat(directory.isRuleChanging()).isFalse();
    assertThat(List.of(groupOf(1, "zz"), groupOf(2, "a"))).containsExactly("data-0", "data-1");
    assertThat(sharding().rule().pins().keySet()).hasSize(15).allMatch(sharding()::hasDefaultPin);
  }

  @Test
  void aPinYieldsToAWriteAndToAChoiceButTheOthersKeepTheirSlots() {
    Map<Integer, Integer> planned = DefaultPins.ofNewCluster(directory.map().orElseThrow());
    apply(new ShardingCommand.SetPins(Map.of(), Set.of(4)));
    defaults.tick();
    defaults.tick();
    check("data-1: the key 'zz' of database 3 would belong to another group");
    settle();

    planned.keySet().removeAll(Set.of(3, 4));
    assertThat(sharding().rule().pins()).isEqualTo(planned);
    assertThat(defaults.areDue()).isFalse();
    assertThat(groupOf(3, "zz")).isEqualTo("data-1");
  }

  @Test
  void aDefaultPinThatCouldNotBeRemovedStaysADefault() {
    settle();
    apply(new ShardingCommand.SetPins(Map.of(), Set.of(3, 4)));
    check("data-0: the key 'zz' of database 3 would belong to another group");
    assertThat(List.of(3, 4)).allMatch(sharding()::hasDefaultPin);
  }

  @Test
  void aLateProposalChangesNothing() {
    var late = new ShardingCommand.SetDefaultPins(Map.of(1, 900), Set.of(2), sharding());
    settle();
    Sharding before = sharding();
    apply(late);

    assertThat(sharding()).isEqualTo(before);
  }

  @Test
  void aClusterWithAFounderOfAnEarlierReleaseWaitsForNoPins() {
    level = FeatureLevel.OLDEST_SERVED;
    mixed = true;
    settle();

    assertThat(defaults.areDue()).isFalse();
    assertThat(groupOf(1, "zz")).isEqualTo("data-1");
  }

  private void settle() {
    for (int round = 0; round < 5; round++) {
      defaults.tick();
      check("");
    }
  }

  private void check(String obstacle) {
    apply(new ShardingCommand.RuleChecked(sharding().ruleChange().version(), obstacle));
  }

  private Sharding sharding() {
    return directory.map().orElseThrow().sharding();
  }

  private String groupOf(int database, String key) {
    return directory
        .groupOf(new DatabaseKey(database, Bytes.utf8(key)))
        .map(GroupRecord::name)
        .orElse("none");
  }

  private ClusterResult apply(ClusterCommand command) {
    ClusterMachine machine = new ClusterMachine();
    Bytes encoded = ClusterCommandCodec.encode(command);
    assertThat(machine.commandLevel(encoded)).isLessThanOrEqualTo(level);
    Bytes result = machine.apply(new ApplyContext(rows, 1, 0, level), encoded);
    Bytes map = machine.query(new QueryContext(rows, 0), ClusterMachine.mapQuery().payload());
    directory.offer(ClusterMachine.decodeReply(map).orElseThrow());
    return ClusterResultCodec.decode(result);
  }

  @Override
  public CompletableFuture<ClusterResult> propose(ClusterCommand command, Deadline deadline) {
    return CompletableFuture.completedFuture(apply(command));
  }

  @Override
  public CompletableFuture<Void> catchUp(Deadline deadline) {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public int level() {
    return level;
  }

  @Override
  public boolean hasJustFounded() {
    return true;
  }

  @Override
  public boolean beginsAtNewest() {
    return !mixed;
  }
}
