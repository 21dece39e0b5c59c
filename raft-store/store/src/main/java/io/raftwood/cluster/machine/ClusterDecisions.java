package io.raftwood.cluster.machine;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.HealingPolicy;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.CacheRosterCommand;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.cluster.command.PlacementCommand;
import io.raftwood.cluster.command.ShardingCommand;
import io.raftwood.cluster.command.SwitchCommand;
import io.raftwood.cluster.command.UsersCommand;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.raft.machine.ApplyContext;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Applies cluster commands to the map. Apply thread only; deterministic. */
final class ClusterDecisions implements ClusterCommand.Handler<ClusterResult> {
  private final ClusterState state;
  private final int level;
  private final UserDecisions users;
  private final TableDecisions table;

  ClusterDecisions(ClusterState state, ApplyContext context) {
    this.state = state;
    this.level = context.level();
    this.users = new UserDecisions(state, context.revision(), context.level());
    this.table = new TableDecisions(state, context.clockMillis());
  }

  @Override
  public ClusterResult formCluster(MembershipCommand.FormCluster command) {
    Optional<ClusterMap> existing = state.map();
    if (existing.isPresent()) {
      ClusterMap map = existing.get();
      return map.clusterId().equals(command.formation().clusterId())
          ? new ClusterResult.Accepted(map.epoch(), false)
          : new ClusterResult.OtherCluster(map.clusterId());
    }
    ClusterMap map = InitialPlacement.of(command.formation());
    state.store(map);
    return new ClusterResult.Accepted(map.epoch(), true);
  }

  @Override
  public ClusterResult registerIncarnation(MembershipCommand.RegisterIncarnation command) {
    return onNode(
        command.name(),
        (map, node) -> new NodeDecisions(state, map, level).register(node, command));
  }

  @Override
  public ClusterResult recordStart(MembershipCommand.RecordStart command) {
    return onNode(
        command.name(), (map, node) -> new NodeDecisions(state, map, level).start(node, command));
  }

  @Override
  public ClusterResult changePlacement(PlacementCommand.ChangePlacement command) {
    return onMap(map -> new NodeDecisions(state, map, level).place(command));
  }

  @Override
  public ClusterResult addNode(MembershipCommand.AddNode command) {
    return onMap(map -> new NodeDecisions(state, map, level).add(command));
  }

  @Override
  public ClusterResult removeNode(MembershipCommand.RemoveNode command) {
    return onNode(command.name(), (map, node) -> new NodeDecisions(state, map, level).remove(node));
  }

  @Override
  public ClusterResult forgetNode(MembershipCommand.ForgetNode command) {
    return onNode(command.name(), (map, node) -> new NodeDecisions(state, map, level).forget(node));
  }

  @Override
  public ClusterResult revokeCertificates(MembershipCommand.RevokeCertificates command) {
    return onNode(
        command.name(), (map, node) -> new NodeDecisions(state, map, level).revoke(node, command));
  }

  @Override
  public ClusterResult recoverCluster(MembershipCommand.RecoverCluster command) {
    return onMap(map -> new RecoveryDecision(state, map, level).recover(command));
  }

  @Override
  public ClusterResult setZone(MembershipCommand.SetZone command) {
    return onNode(
        command.name(),
        (map, node) -> new NodeDecisions(state, map, level).setZone(node, command.zone()));
  }

  @Override
  public ClusterResult preferZones(PlacementCommand.PreferZones command) {
    return change(map -> map.withLeaderZones(command.zones()));
  }

  @Override
  public ClusterResult setHealing(PlacementCommand.SetHealing command) {
    return onHealing(policy -> policy.withDelay(command.delayMillis()));
  }

  @Override
  public ClusterResult adoptDefaults(SwitchCommand.AdoptDefaults command) {
    long delay = HealingPolicy.DELAY.toMillis();
    return change(map ->
        map.healing().decided() ? map : map.with(map.healing().withDelay(delay)).withJson(true));
  }

  @Override
  public ClusterResult setJson(SwitchCommand.SetJson command) {
    return change(map -> map.withJson(command.on()));
  }

  @Override
  public ClusterResult pauseHealing(PlacementCommand.PauseHealing command) {
    return onHealing(policy -> policy.pausedUntil(command.untilMillis()));
  }

  @Override
  public ClusterResult heal(PlacementCommand.Heal command) {
    return onNode(
        command.node(), (map, node) -> new NodeDecisions(state, map, level).heal(command));
  }

  @Override
  public ClusterResult endHealing(PlacementCommand.EndHealing command) {
    return onHealing(policy -> policy.without(command.node()));
  }

  @Override
  public ClusterResult changeUser(UsersCommand.ChangeUser command) {
    return users.change(command);
  }

  @Override
  public ClusterResult putUser(UsersCommand.PutUser command) {
    return users.put(command);
  }

  @Override
  public ClusterResult removeUser(UsersCommand.RemoveUser command) {
    return users.remove(command);
  }

  @Override
  public ClusterResult issueTableId(PlacementCommand.IssueTableId command) {
    return table.issue(command);
  }

  @Override
  public ClusterResult redeemTableId(PlacementCommand.RedeemTableId command) {
    return table.redeem(command);
  }

  @Override
  public ClusterResult registerCache(CacheRosterCommand.RegisterCache command) {
    return onNode(
        command.name(), (map, node) -> new CacheDecisions(state, map).register(node, command));
  }

  @Override
  public ClusterResult beginCacheEpoch(CacheRosterCommand.BeginCacheEpoch command) {
    return onMap(map -> new CacheDecisions(state, map).begin(command));
  }

  @Override
  public ClusterResult seatCacheVoters(CacheRosterCommand.RecordCacheVoters command) {
    return onMap(map -> new CacheDecisions(state, map).seat(command));
  }

  @Override
  public ClusterResult changeGrowth(ShardingCommand.ChangeGrowth command) {
    return onMap(map -> new GrowthDecision(state, map).take(command));
  }

  @Override
  public ClusterResult setRule(ShardingCommand.SetRule command) {
    return onMap(map -> new RuleDecisions(state, map).set(command));
  }

  @Override
  public ClusterResult setPins(ShardingCommand.SetPins command) {
    return onMap(map -> new RuleDecisions(state, map).pin(command, level));
  }

  @Override
  public ClusterResult setDefaultPins(ShardingCommand.SetDefaultPins command) {
    return onMap(map -> new RuleDecisions(state, map).pinByDefault(command));
  }

  @Override
  public ClusterResult ruleChecked(ShardingCommand.RuleChecked command) {
    return onMap(map -> new RuleDecisions(state, map).checked(command));
  }

  @Override
  public ClusterResult changeSplit(ShardingCommand.ChangeSplit command) {
    return onMap(map -> new SplitDecisions(state, map).take(command.step()));
  }

  private ClusterResult onHealing(UnaryOperator<HealingPolicy> change) {
    return change(map -> map.with(change.apply(map.healing())));
  }

  private ClusterResult change(UnaryOperator<ClusterMap> next) {
    return onMap(map -> new NodeDecisions(state, map, level).become(next.apply(map)));
  }

  private ClusterResult onMap(Function<ClusterMap, ClusterResult> decision) {
    return state.map().map(decision).orElseGet(ClusterResult.NotFormed::new);
  }

  private ClusterResult onNode(
      String name, BiFunction<ClusterMap, NodeRecord, ClusterResult> decision) {
    Optional<ClusterMap> map = state.map();
    if (map.isEmpty()) {
      return new ClusterResult.NotFormed();
    }
    Optional<NodeRecord> node = map.get().node(name);
    return node.isEmpty()
        ? new ClusterResult.UnknownNode(name)
        : decision.apply(map.get(), node.get());
  }
}
