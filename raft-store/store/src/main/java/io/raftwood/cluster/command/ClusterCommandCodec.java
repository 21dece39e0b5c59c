package io.raftwood.cluster.command;

import static io.raftwood.cluster.ClusterFields.ADDRESS;
import static io.raftwood.cluster.ClusterFields.ID;
import static io.raftwood.cluster.ClusterFields.NAME;
import static io.raftwood.cluster.ClusterFields.SEAT;
import static io.raftwood.cluster.ClusterFields.STANDING;
import static io.raftwood.cluster.ClusterFields.TEXT;
import static io.raftwood.cluster.formation.FormationCodec.FORMATION;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Fields;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.Variants;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GrowthGoal;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.CacheRosterCommand.BeginCacheEpoch;
import io.raftwood.cluster.command.CacheRosterCommand.RecordCacheVoters;
import io.raftwood.cluster.command.CacheRosterCommand.RegisterCache;
import io.raftwood.cluster.command.MembershipCommand.AddNode;
import io.raftwood.cluster.command.MembershipCommand.ForgetNode;
import io.raftwood.cluster.command.MembershipCommand.FormCluster;
import io.raftwood.cluster.command.MembershipCommand.RecordStart;
import io.raftwood.cluster.command.MembershipCommand.RecoverCluster;
import io.raftwood.cluster.command.MembershipCommand.RegisterIncarnation;
import io.raftwood.cluster.command.MembershipCommand.RemoveNode;
import io.raftwood.cluster.command.MembershipCommand.RevokeCertificates;
import io.raftwood.cluster.command.MembershipCommand.SetZone;
import io.raftwood.cluster.command.PlacementCommand.ChangePlacement;
import io.raftwood.cluster.command.PlacementCommand.EndHealing;
import io.raftwood.cluster.command.PlacementCommand.Heal;
import io.raftwood.cluster.command.PlacementCommand.IssueTableId;
import io.raftwood.cluster.command.PlacementCommand.PauseHealing;
import io.raftwood.cluster.command.PlacementCommand.PreferZones;
import io.raftwood.cluster.command.PlacementCommand.RedeemTableId;
import io.raftwood.cluster.command.PlacementCommand.SetHealing;
import io.raftwood.cluster.command.ShardingCommand.ChangeGrowth;
import io.raftwood.cluster.command.ShardingCommand.RuleChecked;
import io.raftwood.cluster.command.ShardingCommand.SetDefaultPins;
import io.raftwood.cluster.command.ShardingCommand.SetRule;
import io.raftwood.cluster.command.SwitchCommand.AdoptDefaults;
import io.raftwood.cluster.command.SwitchCommand.SetJson;
import io.raftwood.cluster.command.UsersCommand.ChangeUser;
import io.raftwood.cluster.command.UsersCommand.PutUser;
import io.raftwood.cluster.command.UsersCommand.RemoveUser;
import io.raftwood.cluster.command.UsersCommand.UserRule;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserChange;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Encodes the meta group's commands, as specified in {@code docs/internals/formats}. */
public final class ClusterCommandCodec {
  private static final int PUT_USER = 20;
  private static final int REVOKE_CERTIFICATES = 28;
  private static final int PUT_CONFINED_USER = 29;
  private static final int CONFINE_USER = 30;
  private static final int PUT_EXTENDED_USER = 119;
  private static final int CHANGE_USER = 120;
  private static final int SET_ZONE = 31;
  private static final int PREFER_ZONES = 32;
  private static final int SET_HEALING = 33;
  private static final int PAUSE_HEALING = 34;
  private static final int HEAL = 35;
  private static final int END_HEALING = 36;
  private static final int ADOPT_DEFAULTS = 37;
  private static final int SET_JSON = 38;
  private static final int ADD_STANDBY = 39;
  private static final int PLACE_STANDBYS = 43;

  /** Tags from this one on concern the sharding. */
  private static final int CHANGE_SPLIT = 50;

  private static final int SET_PINS = 61;
  private static final int SET_DEFAULT_PINS = 62;

  private static final Layout<Set<Integer>> PINNABLES =
      f -> Set.copyOf(f.list(all -> all.stream().sorted().toList(), SlotRule.PINNABLE));

  private static final Layout<MemberStateChange> MARK =
      f ->
          new MemberStateChange(
              f.field(MemberStateChange::node, NAME),
              f.field(MemberStateChange::standing, STANDING));

  private static final Layout<GroupPreference> PREFERENCE =
      f ->
          new GroupPreference(
              f.text(GroupPreference::group), f.list(GroupPreference::voters, TEXT));

  public static final Layout<ClusterCommand> LAYOUT =
      Variants.of(ClusterCommand.class)
          .add(
              1,
              FormCluster.class,
              f -> new FormCluster(f.field(FormCluster::formation, FORMATION)))
          .add(
              2,
              RegisterIncarnation.class,
              f ->
                  new RegisterIncarnation(
                      f.field(RegisterIncarnation::name, NAME),
                      f.field(RegisterIncarnation::incarnation, ID),
                      f.counter(RegisterIncarnation::starts)))
          .add(
              3,
              RecordStart.class,
              f ->
                  new RecordStart(
                      f.field(RecordStart::name, NAME),
                      f.field(RecordStart::incarnation, ID),
                      f.counter(RecordStart::starts)))
          .add(
              PLACE_STANDBYS,
              ChangePlacement.class,
              command ->
                  command.marks().stream().anyMatch(mark -> mark.standing() == MemberState.STANDBY),
              ClusterCommandCodec::placement)
          .add(4, ChangePlacement.class, ClusterCommandCodec::placement)
          .add(
              PUT_EXTENDED_USER,
              PutUser.class,
              user -> user.channels().isPresent() || user.rule() == UserRule.ROTATE,
              ClusterCommandCodec::extendedUser)
          .add(PUT_USER, PutUser.class, user -> user.databases().isEmpty(), f -> user(f, false))
          .add(PUT_CONFINED_USER, PutUser.class, f -> user(f, true))
          .add(
              CONFINE_USER,
              ChangeUser.class,
              command -> command.change().isOfDatabasesOnly(),
              f ->
                  new ChangeUser(
                      f.text(ChangeUser::name),
                      UserChange.of(
                          f.field(
                              command -> command.change().databases().orElseThrow(),
                              DatabaseSet.LAYOUT))))
          .add(
              CHANGE_USER,
              ChangeUser.class,
              f ->
                  new ChangeUser(
                      f.text(ChangeUser::name), f.field(ChangeUser::change, UserChange.LAYOUT)))
          .add(21, RemoveUser.class, f -> new RemoveUser(f.text(RemoveUser::name)))
          .add(22, IssueTableId.class, f -> new IssueTableId(f.counter(IssueTableId::id)))
          .add(
              23,
              RedeemTableId.class,
              f ->
                  new RedeemTableId(
                      f.counter(RedeemTableId::id),
                      f.list(RedeemTableId::preferences, PREFERENCE),
                      f.counter(RedeemTableId::expectedEpoch)))
          .add(ADD_STANDBY, AddNode.class, AddNode::standby, f -> addition(f, true))
          .add(24, AddNode.class, f -> addition(f, false))
          .add(25, RemoveNode.class, f -> new RemoveNode(f.field(RemoveNode::name, NAME)))
          .add(26, ForgetNode.class, f -> new ForgetNode(f.field(ForgetNode::name, NAME)))
          .add(
              27,
              RecoverCluster.class,
              command -> command.sharding().isEmpty(),
              f -> recovery(f, false))
          .add(60, RecoverCluster.class, f -> recovery(f, true))
          .add(
              REVOKE_CERTIFICATES,
              RevokeCertificates.class,
              f ->
                  new RevokeCertificates(
                      f.field(RevokeCertificates::name, NAME), f.counter(RevokeCertificates::from)))
          .add(
              40,
              RegisterCache.class,
              f ->
                  new RegisterCache(
                      f.field(RegisterCache::name, NAME),
                      f.field(RegisterCache::incarnation, ID),
                      f.field(RegisterCache::memory, ID)))
          .add(
              41,
              BeginCacheEpoch.class,
              f ->
                  new BeginCacheEpoch(
                      f.text(BeginCacheEpoch::group), f.flag(BeginCacheEpoch::stuck)))
          .add(
              42,
              RecordCacheVoters.class,
              f ->
                  new RecordCacheVoters(
                      f.text(RecordCacheVoters::group),
                      f.list(RecordCacheVoters::voters, SEAT),
                      f.flag(RecordCacheVoters::settled)))
          .add(
              51,
              SetRule.class,
              f ->
                  new SetRule(
                      f.oneOf(SetRule::rule, List.of(SlotRule.WHOLE_NAME, SlotRule.HASH_TAGS)),
                      f.flag(SetRule::initial)))
          .add(
              SET_PINS,
              ShardingCommand.SetPins.class,
              f ->
                  new ShardingCommand.SetPins(
                      f.field(ShardingCommand.SetPins::pinned, SlotRule.PINS),
                      f.field(ShardingCommand.SetPins::unpinned, PINNABLES)))
          .add(
              SET_DEFAULT_PINS,
              SetDefaultPins.class,
              f ->
                  new SetDefaultPins(
                      f.field(SetDefaultPins::pinned, SlotRule.PINS),
                      f.field(SetDefaultPins::used, PINNABLES),
                      f.counter(SetDefaultPins::version)))
          .add(
              52,
              RuleChecked.class,
              f -> new RuleChecked(f.counter(RuleChecked::version), f.text(RuleChecked::obstacle)))
          .add(
              CHANGE_SPLIT,
              ShardingCommand.ChangeSplit.class,
              f ->
                  new ShardingCommand.ChangeSplit(
                      f.field(ShardingCommand.ChangeSplit::step, SplitStep.LAYOUT)))
          .add(
              55,
              ChangeGrowth.class,
              f ->
                  new ChangeGrowth(
                      f.optional(ChangeGrowth::goal, GrowthGoal.LAYOUT),
                      f.list(ChangeGrowth::groups, PREFERENCE),
                      f.optional(ChangeGrowth::split, SplitStep.LAYOUT),
                      f.counter(ChangeGrowth::expectedEpoch)))
          .add(
              SET_ZONE,
              SetZone.class,
              f -> new SetZone(f.field(SetZone::name, NAME), f.text(SetZone::zone)))
          .add(
              PREFER_ZONES,
              PreferZones.class,
              f -> new PreferZones(f.list(PreferZones::zones, NAME)))
          .add(
              SET_HEALING,
              SetHealing.class,
              f -> new SetHealing(f.counter(SetHealing::delayMillis)))
          .add(
              PAUSE_HEALING,
              PauseHealing.class,
              f -> new PauseHealing(f.varint(PauseHealing::untilMillis, 0, Long.MAX_VALUE)))
          .add(
              HEAL,
              Heal.class,
              f ->
                  new Heal(
                      f.field(Heal::node, NAME),
                      f.list(Heal::groups, PREFERENCE),
                      f.counter(Heal::expectedEpoch),
                      f.varint(Heal::millis, 0, Long.MAX_VALUE)))
          .add(END_HEALING, EndHealing.class, f -> new EndHealing(f.field(EndHealing::node, NAME)))
          .add(ADOPT_DEFAULTS, AdoptDefaults.class, f -> new AdoptDefaults())
          .add(SET_JSON, SetJson.class, f -> new SetJson(f.flag(SetJson::on)))
          .exhaustive()
          .inFormat(1);

  private ClusterCommandCodec() {}

  public static Bytes encode(ClusterCommand command) {
    return LAYOUT.encode(command);
  }

  /** Throws {@link MalformedBytesException}, and nothing else, when the bytes are no command. */
  public static ClusterCommand decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }

  /** The lowest feature level that has the encoded {@code command}. */
  public static int level(Bytes command) {
    return switch (command.length() > 1 ? command.at(1) : 0) {
      case SET_DEFAULT_PINS -> Feature.HTTP_DATABASES.level();
      case ADD_STANDBY, PLACE_STANDBYS -> Feature.STANDBYS.level();
      case PUT_USER, PUT_CONFINED_USER, PUT_EXTENDED_USER, CHANGE_USER ->
          grantsBackups(command) ? Feature.BACKUP_ROLE.level() : FeatureLevel.FIRST;
      default -> FeatureLevel.FIRST;
    };
  }

  private static boolean grantsBackups(Bytes command) {
    try {
      return switch (decode(command)) {
        case PutUser put -> put.roles().contains(Role.BACKUP);
        case ChangeUser user -> user.change().roles().orElse(Set.of()).contains(Role.BACKUP);
        default -> false;
      };
    } catch (MalformedBytesException _) {
      return false;
    }
  }

  private static ChangePlacement placement(Fields<ChangePlacement> f) {
    return new ChangePlacement(
        f.list(ChangePlacement::marks, MARK),
        f.list(ChangePlacement::groups, PREFERENCE),
        f.counter(ChangePlacement::expectedEpoch));
  }

  private static AddNode addition(Fields<AddNode> f, boolean standby) {
    return new AddNode(
        f.field(AddNode::name, NAME),
        f.field(AddNode::http, ADDRESS),
        f.field(AddNode::raft, ADDRESS),
        standby);
  }

  private static PutUser user(Fields<PutUser> f, boolean withDatabases) {
    return new PutUser(
        f.oneOf(
            PutUser::rule, List.of(UserRule.NEW, UserRule.FIRST, UserRule.PASSWORD, UserRule.ANY)),
        f.text(PutUser::name),
        Role.ofBits(f.u8(user -> Role.bits(user.roles()))),
        f.field(PutUser::password, PasswordHash.LAYOUT),
        withDatabases
            ? Optional.of(f.field(user -> user.databases().orElseThrow(), DatabaseSet.LAYOUT))
            : Optional.empty(),
        Optional.empty());
  }

  private static PutUser extendedUser(Fields<PutUser> f) {
    return new PutUser(
        f.oneOf(PutUser::rule, List.of(UserRule.values())),
        f.text(PutUser::name),
        Role.ofBits(f.u8(user -> Role.bits(user.roles()))),
        f.field(PutUser::password, PasswordHash.LAYOUT),
        f.optional(PutUser::databases, DatabaseSet.LAYOUT),
        f.optional(PutUser::channels, ChannelSet.LAYOUT));
  }

  private static RecoverCluster recovery(Fields<RecoverCluster> f, boolean withSharding) {
    return new RecoverCluster(
        f.field(RecoverCluster::formation, FORMATION),
        f.list(RecoverCluster::leaders, PREFERENCE),
        withSharding
            ? Optional.of(f.field(command -> command.sharding().orElseThrow(), Sharding.LAYOUT))
            : Optional.empty());
  }
}
