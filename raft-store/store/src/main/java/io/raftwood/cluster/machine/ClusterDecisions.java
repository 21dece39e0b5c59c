package io.raftwood.cluster.machine;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.raft.machine.ApplyContext;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Applies cluster commands to the map. Apply thread only; deterministic. */
final class ClusterDecisions implements ClusterCommand.Handler<ClusterResult> {
  private final ClusterState state;
  private final UserDecisions users;
  private final TableDecisions table;

  ClusterDecisions(ClusterState state, ApplyContext context) {
    this.state = state;
    this.users = new UserDecisions(state, context.revision(), context.level());
    this.table = new TableDecisions(state, context.clockMillis());
  }

  @Override
  public ClusterResult formCluster(ClusterCommand.FormCluster command) {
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
  public ClusterResult registerIncarnation(ClusterCommand.RegisterIncarnation command) {
    return onNode(
        command.name(), (map, node) -> new NodeDecisions(state, map).register(node, command));
  }

  @Override
  public ClusterResult recordStart(ClusterCommand.RecordStart command) {
    return onNode(
        command.name(), (map, node) -> new NodeDecisions(state, map).start(node, command));
  }

  @Override
  public ClusterResult changePlacement(ClusterCommand.ChangePlacement command) {
    return onMap(map -> new NodeDecisions(state, map).place(command));
  }

  @Override
  public ClusterResult addNode(ClusterCommand.AddNode command) {
    return onMap(map -> new NodeDecisions(state, map).add(command));
  }

  @Override
  public ClusterResult removeNode(ClusterCommand.RemoveNode command) {
    return onNode(command.name(), (map, node) -> new NodeDecisions(state, map).remove(node));
  }

  @Override
  public ClusterResult forgetNode(ClusterCommand.ForgetNode command) {
    return onNode(command.name(), (map, node) -> new NodeDecisions(state, map).forget(node));
  }

  @Override
  public ClusterResult revokeCertificates(ClusterCommand.RevokeCertificates command) {
    return onNode(
        command.name(), (map, node) -> new NodeDecisions(state, map).revoke(node, command));
  }

  @Override
  public ClusterResult recoverCluster(ClusterCommand.RecoverCluster command) {
    return onMap(map -> new RecoveryDecision(state, map).recover(command));
  }

  @Override
  public ClusterResult changeUser(ClusterCommand.ChangeUser command) {
    return users.change(command);
  }

  @Override
  public ClusterResult putUser(ClusterCommand.PutUser command) {
    return users.put(command);
  }

  @Override
  public ClusterResult removeUser(ClusterCommand.RemoveUser command) {
    return users.remove(command);
  }

  @Override
  public ClusterResult issueTableId(ClusterCommand.IssueTableId command) {
    return table.issue(command);
  }

  @Override
  public ClusterResult redeemTableId(ClusterCommand.RedeemTableId command) {
    return table.redeem(command);
  }

  @Override
  public ClusterResult registerCache(ClusterCommand.RegisterCache command) {
    return onNode(
        command.name(), (map, node) -> new CacheDecisions(state, map).register(node, command));
  }

  @Override
  public ClusterResult beginCacheEpoch(ClusterCommand.BeginCacheEpoch command) {
    return onMap(map -> new CacheDecisions(state, map).begin(command));
  }

  @Override
  public ClusterResult seatCacheVoters(ClusterCommand.RecordCacheVoters command) {
    return onMap(map -> new CacheDecisions(state, map).seat(command));
  }

  @Override
  public ClusterResult changeGrowth(ClusterCommand.ChangeGrowth command) {
    return onMap(map -> new GrowthDecision(state, map).take(command));
  }

  @Override
  public ClusterResult setRule(ClusterCommand.SetRule command) {
    return onMap(map -> new RuleDecisions(state, map).set(command));
  }

  @Override
  public ClusterResult setPins(ClusterCommand.SetPins command) {
    return onMap(map -> new RuleDecisions(state, map).pin(command));
  }

  @Override
  public ClusterResult ruleChecked(ClusterCommand.RuleChecked command) {
    return onMap(map -> new RuleDecisions(state, map).checked(command));
  }

  @Override
  public ClusterResult changeSplit(ClusterCommand.ChangeSplit command) {
    return onMap(map -> new SplitDecisions(state, map).take(command.step()));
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
