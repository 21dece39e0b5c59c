package io.raftwood.cluster.command;

/**
 * A command of the meta group. Immutable; encoded by {@link ClusterCommandCodec}; applied by {@code
 * ClusterMachine}.
 */
public sealed interface ClusterCommand
    permits SwitchCommand,
        MembershipCommand,
        PlacementCommand,
        UsersCommand,
        CacheRosterCommand,
        ShardingCommand {
  <R> R dispatch(Handler<R> handler);

  /** One method for each command: a new command does not compile until everyone handles it. */
  interface Handler<R> {
    R formCluster(MembershipCommand.FormCluster command);

    R registerIncarnation(MembershipCommand.RegisterIncarnation command);

    R recordStart(MembershipCommand.RecordStart command);

    R changePlacement(PlacementCommand.ChangePlacement command);

    R addNode(MembershipCommand.AddNode command);

    R removeNode(MembershipCommand.RemoveNode command);

    R forgetNode(MembershipCommand.ForgetNode command);

    R revokeCertificates(MembershipCommand.RevokeCertificates command);

    R recoverCluster(MembershipCommand.RecoverCluster command);

    R setZone(MembershipCommand.SetZone command);

    R preferZones(PlacementCommand.PreferZones command);

    R setHealing(PlacementCommand.SetHealing command);

    R pauseHealing(PlacementCommand.PauseHealing command);

    R heal(PlacementCommand.Heal command);

    R endHealing(PlacementCommand.EndHealing command);

    R adoptDefaults(SwitchCommand.AdoptDefaults command);

    R setJson(SwitchCommand.SetJson command);

    R putUser(UsersCommand.PutUser command);

    R changeUser(UsersCommand.ChangeUser command);

    R removeUser(UsersCommand.RemoveUser command);

    R issueTableId(PlacementCommand.IssueTableId command);

    R redeemTableId(PlacementCommand.RedeemTableId command);

    R registerCache(CacheRosterCommand.RegisterCache command);

    R beginCacheEpoch(CacheRosterCommand.BeginCacheEpoch command);

    R seatCacheVoters(CacheRosterCommand.RecordCacheVoters command);

    R changeGrowth(ShardingCommand.ChangeGrowth command);

    R setRule(ShardingCommand.SetRule command);

    R setPins(ShardingCommand.SetPins command);

    R setDefaultPins(ShardingCommand.SetDefaultPins command);

    R ruleChecked(ShardingCommand.RuleChecked command);

    R changeSplit(ShardingCommand.ChangeSplit command);
  }
}
