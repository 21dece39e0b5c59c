package io.raftwood.cluster.command;

import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.CacheVoter;
import io.raftwood.cluster.ClusterFields;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GrowthGoal;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserChange;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.kv.ChannelSet;
import io.raftwood.kv.DatabaseSet;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.SlotRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A command of the meta group. Immutable; encoded by {@link ClusterCommandCodec}; applied by {@code
 * ClusterMachine}.
 */
public sealed interface ClusterCommand {
  /** Ids of the slot table have 16 decimal digits: they end below this. */
  long TABLE_ID_END = 10_000_000_000_000_000L;

  <R> R dispatch(Handler<R> handler);

  /**
   * Founds the cluster: the first command of the meta group. Repeating it changes nothing.
   *
   * @param formation what the initial nodes agreed on
   */
  record FormCluster(Formation formation) implements ClusterCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.formCluster(this);
    }
  }

  /**
   * A known node came back with an empty disk: its next incarnation takes the name over and the
   * present one is retired for good. Repeating it changes nothing.
   *
   * @param name the node's name
   * @param incarnation the new incarnation, 32 lower-case hexadecimal digits
   * @param starts the number of process starts of the new incarnation before the present one, which
   *     {@link RecordStart} counts
   */
  record RegisterIncarnation(String name, String incarnation, long starts)
      implements ClusterCommand {
    public RegisterIncarnation {
      ClusterFields.checkName(name);
      ClusterFields.checkIncarnation(incarnation);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.registerIncarnation(this);
    }
  }

  /**
   * A node's process started. Refused unless {@code starts} is above what was recorded: a number
   * seen before means that the disk was rolled back.
   *
   * @param name the node's name
   * @param incarnation the incarnation that started
   * @param starts the number of its process starts, this one included
   */
  record RecordStart(String name, String incarnation, long starts) implements ClusterCommand {
    public RecordStart {
      ClusterFields.checkName(name);
      ClusterFields.checkIncarnation(incarnation);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.recordStart(this);
    }
  }

  /**
   * Changes the desired placement: nodes are marked and groups get other voters, all at once. A
   * node that is new to a group must have registered itself and be active once the marks are made;
   * the meta group's voters can only be put in another order.
   *
   * @param marks nodes that are to be drained or undrained
   * @param groups distinct groups with all their voters; a learner among these stops being one
   * @param expectedEpoch the map's epoch that the change was planned on; 0 = any
   */
  record ChangePlacement(
      List<MemberStateChange> marks, List<GroupPreference> groups, long expectedEpoch)
      implements ClusterCommand {
    public ChangePlacement {
      marks = List.copyOf(marks);
      groups = List.copyOf(groups);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.changePlacement(this);
    }
  }

  /**
   * Adds a node. It hosts a replica of the meta group, and nothing else, once it has registered
   * itself. Repeating it changes nothing.
   *
   * @param name a name that no node has
   * @param http where clients will reach it
   * @param raft where the other nodes will reach it
   */
  record AddNode(String name, NodeAddress http, NodeAddress raft) implements ClusterCommand {
    public AddNode {
      ClusterFields.checkName(name);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.addNode(this);
    }
  }

  /**
   * Removes a node: it leaves the meta group, and then the map by {@link ForgetNode}. Refused while
   * it should host a replica of another group. Repeating it changes nothing.
   */
  record RemoveNode(String name) implements ClusterCommand {
    public RemoveNode {
      ClusterFields.checkName(name);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.removeNode(this);
    }
  }

  /**
   * Takes a leaving node off the map, when no group has a replica of it any more. Its incarnation
   * is retired for good, and indexes go on counting for its name and at its Raft address, so that
   * no peer id comes back; its name is free again.
   */
  record ForgetNode(String name) implements ClusterCommand {
    public ForgetNode {
      ClusterFields.checkName(name);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.forgetNode(this);
    }
  }

  /**
   * Has all nodes refuse older certificates of a node: their key was stolen, or an earlier node had
   * the name. Repeating it changes nothing.
   *
   * @param name the node's name
   * @param from certificates that begin before this are refused; in seconds since 1970, 0 = none is
   */
  record RevokeCertificates(String name, long from) implements ClusterCommand {
    public RevokeCertificates {
      ClusterFields.checkName(name);
      if (from < 0) {
        throw new IllegalArgumentException("a time after 1970, not " + from);
      }
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.revokeCertificates(this);
    }
  }

  /**
   * Unsafe recovery: the survivors continue as a cluster with a new id. All other nodes are
   * removed, as by {@link ForgetNode}, and every group is placed on its surviving hosts. Repeating
   * it changes nothing.
   *
   * @param formation the survivors; gives the new cluster id
   * @param leaders for each group that has a log, the survivor whose log it goes on with
   * @param sharding replaces that of the map, whose log may lack splits; from feature level 6
   */
  record RecoverCluster(
      Formation formation, List<GroupPreference> leaders, Optional<Sharding> sharding)
      implements ClusterCommand {
    public RecoverCluster {
      leaders = List.copyOf(leaders);
    }

    /** Keeps the map's sharding. */
    public RecoverCluster(Formation formation, List<GroupPreference> leaders) {
      this(formation, leaders, Optional.empty());
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.recoverCluster(this);
    }
  }

  /**
   * Creates a user, or changes one. Refused with {@link ClusterResult.UserRefused} when {@code
   * rule} does not hold.
   *
   * @param rule the precondition
   * @param name the user's name
   * @param roles what the user may do; ignored by the rules that change only the password
   * @param password hashed by the proposer, who also drew the salt
   * @param databases empty to keep the present ones; a new user then gets all. So for channels
   */
  record PutUser(
      UserRule rule,
      String name,
      Set<Role> roles,
      PasswordHash password,
      Optional<DatabaseSet> databases,
      Optional<ChannelSet> channels)
      implements ClusterCommand {
    public PutUser {
      UserRecord.checkName(name);
      roles = UserRecord.checkedRoles(roles);
      databases.ifPresent(UserRecord::checkDatabases);
    }

    /** A command that names no databases or channels. */
    public PutUser(UserRule rule, String name, Set<Role> roles, PasswordHash password) {
      this(rule, name, roles, password, Optional.empty(), Optional.empty());
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.putUser(this);
    }
  }

  /** Changes an existing user. */
  record ChangeUser(String name, UserChange change) implements ClusterCommand {
    public ChangeUser {
      UserRecord.checkName(name);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.changeUser(this);
    }
  }

  /** The precondition for writing a user. */
  enum UserRule {
    /** There is no user of that name. */
    NEW,
    /** There is no user at all. */
    FIRST,
    /** The user exists, and only the password changes. */
    PASSWORD,
    /** No precondition: an existing user is overwritten. */
    ANY,
    /** As {@link #PASSWORD}, but the present one stays valid. There is no old one yet. */
    ROTATE
  }

  /** Removes a user; refused for the last one with {@link Role#ADMIN}. */
  record RemoveUser(String name) implements ClusterCommand {
    public RemoveUser {
      UserRecord.checkName(name);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.removeUser(this);
    }
  }

  /**
   * Issues an id for {@code set_table}, good for ten seconds of replicated time; at most 128 are
   * outstanding.
   *
   * @param id drawn by the proposer, 0..10^16-1
   */
  record IssueTableId(long id) implements ClusterCommand {
    public IssueTableId {
      checkTableId(id);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.issueTableId(this);
    }
  }

  /**
   * Uses an id up and, in the same step, changes the placement of groups. An id that is not
   * outstanding and a map that has moved on change nothing; every other outcome uses the id up.
   *
   * @param id an id that was issued
   * @param preferences distinct groups; empty = the id alone is used up
   * @param expectedEpoch the map's epoch that the preferences were made from; 0 = whatever it is
   */
  record RedeemTableId(long id, List<GroupPreference> preferences, long expectedEpoch)
      implements ClusterCommand {
    public RedeemTableId {
      checkTableId(id);
      preferences = List.copyOf(preferences);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.redeemTableId(this);
    }
  }

  private static void checkTableId(long id) {
    if (id < 0 || id >= TABLE_ID_END) {
      throw new IllegalArgumentException("an id of 16 digits, not " + id);
    }
  }

  /**
   * Registers a node's cache incarnation: its first, or a new one after the cache directory was
   * emptied (a reboot), which retires the previous one for good. Repeating it changes nothing.
   *
   * @param name the node's name
   * @param incarnation the node's incarnation
   * @param memory the cache incarnation, 32 lower-case hexadecimal digits
   */
  record RegisterCache(String name, String incarnation, String memory) implements ClusterCommand {
    public RegisterCache {
      ClusterFields.checkName(name);
      ClusterFields.checkIncarnation(incarnation);
      ClusterFields.checkIncarnation(memory);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.registerCache(this);
    }
  }

  /**
   * Begins the next epoch of a cache group, empty, because the content is lost: refused while a
   * quorum of its voters is intact.
   *
   * @param group the name of the present epoch
   * @param stuck whether the proposer has seen that all intact voters are up but cannot elect a
   *     leader: then it is enough that the content may be lost ({@link CacheRoster#doubtful})
   */
  record BeginCacheEpoch(String group, boolean stuck) implements ClusterCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.beginCacheEpoch(this);
    }
  }

  /**
   * Records the voters of a cache group.
   *
   * @param group the name of the present epoch
   * @param voters at least one
   * @param settled whether this configuration is in force; else it is about to be requested
   */
  record RecordCacheVoters(String group, List<CacheVoter> voters, boolean settled)
      implements ClusterCommand {
    public RecordCacheVoters {
      voters = List.copyOf(voters);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.seatCacheVoters(this);
    }
  }

  /** A step of a split. Repeating it changes nothing. */
  record ChangeSplit(SplitStep step) implements ClusterCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.changeSplit(this);
    }
  }

  /**
   * Sets or ends the goal of growth, and takes a step towards it. A refused step changes nothing.
   *
   * @param goal the goal from now on
   * @param groups distinct groups with all their voters
   * @param expectedEpoch the map's epoch that this was planned on
   */
  record ChangeGrowth(
      Optional<GrowthGoal> goal,
      List<GroupPreference> groups,
      Optional<SplitStep> split,
      long expectedEpoch)
      implements ClusterCommand {
    public ChangeGrowth {
      groups = List.copyOf(groups);
    }

    /** Changes only the goal of {@code map}. */
    public static ChangeGrowth of(ClusterMap map, Optional<GrowthGoal> goal) {
      return new ChangeGrowth(goal, List.of(), Optional.empty(), map.epoch());
    }

    /** A copy that also takes a step of a split. */
    public ChangeGrowth with(SplitStep step) {
      return new ChangeGrowth(goal, groups, Optional.of(step), expectedEpoch);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.changeGrowth(this);
    }
  }

  /**
   * Begins to turn hash tags on or off, as in {@code rule}, or cancels the opposite. The pins stay.
   *
   * @param initial whether it is a new cluster's default, which yields to any earlier choice
   */
  record SetRule(SlotRule rule, boolean initial) implements ClusterCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.setRule(this);
    }
  }

  /**
   * Begins a change of the pins, or cancels the one that it contradicts.
   *
   * @param pinned the slot for each database that is to be pinned, or whose pin is to move
   */
  record SetPins(Map<Integer, Integer> pinned, Set<Integer> unpinned) implements ClusterCommand {
    public SetPins {
      pinned = Map.copyOf(pinned);
      unpinned = Set.copyOf(unpinned);
    }

    public SlotRule appliedTo(SlotRule rule) {
      return rule.withPins(pinned, unpinned);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.setPins(this);
    }
  }

  /**
   * All names were checked for the change of the rule at {@code version}.
   *
   * @param obstacle what forbids the change; empty if nothing does
   */
  record RuleChecked(long version, String obstacle) implements ClusterCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.ruleChecked(this);
    }
  }

  /** One method for each command: a new command does not compile until everyone handles it. */
  interface Handler<R> {
    R formCluster(FormCluster command);

    R registerIncarnation(RegisterIncarnation command);

    R recordStart(RecordStart command);

    R changePlacement(ChangePlacement command);

    R addNode(AddNode command);

    R removeNode(RemoveNode command);

    R forgetNode(ForgetNode command);

    R revokeCertificates(RevokeCertificates command);

    R recoverCluster(RecoverCluster command);

    R putUser(PutUser command);

    R changeUser(ChangeUser command);

    R removeUser(RemoveUser command);

    R issueTableId(IssueTableId command);

    R redeemTableId(RedeemTableId command);

    R registerCache(RegisterCache command);

    R beginCacheEpoch(BeginCacheEpoch command);

    R seatCacheVoters(RecordCacheVoters command);

    R changeGrowth(ChangeGrowth command);

    R setRule(SetRule command);

    R setPins(SetPins command);

    R ruleChecked(RuleChecked command);

    R changeSplit(ChangeSplit command);
  }
}
