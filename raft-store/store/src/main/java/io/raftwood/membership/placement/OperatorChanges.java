package io.raftwood.membership.placement;

import io.raftwood.admin.NodeChange;
import io.raftwood.admin.NodeChangeResult;
import io.raftwood.admin.NodeChangeResult.Verdict;
import io.raftwood.cluster.CacheGroup;
import io.raftwood.cluster.CacheVoter;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.CacheRosterCommand;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.cluster.command.PlacementCommand;
import io.raftwood.cluster.placement.PlacementPlan;
import io.raftwood.cluster.placement.PlacementPlanner;
import io.raftwood.cluster.placement.PlacementRules;
import io.raftwood.cluster.placement.PlanRefusedException;
import io.raftwood.cluster.placement.SiteSwitch;
import io.raftwood.cluster.placement.ZoneRule;
import io.raftwood.membership.join.SeedRules;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.meta.MetaClient;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Deadline;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Turns an operator's request into a command for the meta group: plans it on the newest map,
 * refuses it if it would lose a quorum or conflicts with a change in progress, and plans again if
 * the map has changed meanwhile. Runs on any node; thread-safe; nothing blocks.
 */
public final class OperatorChanges {
  private static final int REPETITIONS_MAX = 5;

  private final ClusterDirectory directory;
  private final GroupObserver groups;
  private final Function<Deadline, CompletableFuture<Void>> catchUp;
  private final BiFunction<ClusterCommand, Deadline, CompletableFuture<ClusterResult>> propose;
  private final Consumer<String> handOver;
  private final BooleanSupplier seedsOnlyItself;

  /**
   * Plans on {@code directory} and what {@code groups} shows.
   *
   * @param catchUp has the directory know every map that was committed before now
   * @param propose proposes to the meta group
   * @param handOver asks the leader of a group to hand over to the first wanted voter, without
   *     waiting for it
   * @param seedsOnlyItself whether this node's seed list names no other node
   */
  public OperatorChanges(
      ClusterDirectory directory,
      GroupObserver groups,
      Function<Deadline, CompletableFuture<Void>> catchUp,
      BiFunction<ClusterCommand, Deadline, CompletableFuture<ClusterResult>> propose,
      Consumer<String> handOver,
      BooleanSupplier seedsOnlyItself) {
    this.seedsOnlyItself = seedsOnlyItself;
    this.directory = directory;
    this.groups = groups;
    this.catchUp = catchUp;
    this.propose = propose;
    this.handOver = handOver;
  }

  /**
   * For a node that reaches the meta group by {@code meta}, and the leaders by {@code transport}.
   */
  public static OperatorChanges of(
      GroupObserver groups,
      MetaClient meta,
      PeerTransport transport,
      BooleanSupplier seedsOnlyItself) {
    ClusterDirectory directory = groups.directory();
    return new OperatorChanges(
        directory,
        groups,
        meta::catchUp,
        meta::propose,
        new LeadershipRequests(directory, groups, transport),
        seedsOnlyItself);
  }

  /** What the plans rest on. */
  public GroupObserver groups() {
    return groups;
  }

  /** Makes {@code change} without a guard. */
  public CompletableFuture<NodeChangeResult> make(
      NodeChange change, boolean force, Deadline deadline) {
    return make(change, force, _ -> CompletableFuture.completedFuture(null), deadline);
  }

  /** Makes {@code change}; see {@link io.raftwood.admin.ClusterAdmin#change}. */
  public CompletableFuture<NodeChangeResult> make(
      NodeChange change,
      boolean force,
      Function<List<GroupPreference>, CompletableFuture<Void>> guard,
      Deadline deadline) {
    long epoch = directory.epoch();
    return attempt(change, force, guard, deadline, REPETITIONS_MAX)
        .thenCompose(reply ->
            reply.verdict() == Verdict.MADE
                ? CompletableFuture.completedFuture(reply)
                : reconsider(
                    reply,
                    epoch,
                    () -> attempt(change, force, guard, deadline, REPETITIONS_MAX),
                    deadline));
  }

  /** What {@link #make} would do now; see {@link io.raftwood.admin.ClusterAdmin#plan}. */
  public NodeChangeResult plan(NodeChange change, boolean force) {
    ClusterMap map = directory.map().orElseThrow(ClusterDirectory::noMember);
    try {
      Wish wish = change.dispatch(new Planning(map, force));
      return (force ? Optional.<String>empty() : busy(map, wish))
          .map(OperatorChanges::inFlight)
          .orElseGet(() -> made(map.epoch(), wish));
    } catch (PlanRefusedException e) {
      return refusal(e);
    }
  }

  private static NodeChangeResult inFlight(String group) {
    return NodeChangeResult.not(
        Verdict.UNDER_WAY, "a change of " + group + " is under way: wait until it is done");
  }

  private static NodeChangeResult refusal(PlanRefusedException e) {
    return e.unknownNode()
        .map(name -> NodeChangeResult.not(Verdict.NO_SUCH_NODE, name))
        .orElseGet(() -> NodeChangeResult.not(Verdict.REFUSED, e.getMessage()));
  }

  /**
   * This node's map may be stale, so catches up before refusing, and retries if the map changed.
   */
  private CompletableFuture<NodeChangeResult> reconsider(
      NodeChangeResult refusal,
      long epoch,
      Supplier<CompletableFuture<NodeChangeResult>> again,
      Deadline deadline) {
    return catchUp
        .apply(deadline)
        .thenCompose(done ->
            directory.epoch() > epoch ? again.get() : CompletableFuture.completedFuture(refusal));
  }

  private CompletableFuture<NodeChangeResult> attempt(
      NodeChange change,
      boolean force,
      Function<List<GroupPreference>, CompletableFuture<Void>> guard,
      Deadline deadline,
      int repetitions) {
    Optional<ClusterMap> map = directory.map();
    if (map.isEmpty()) {
      return CompletableFuture.failedFuture(ClusterDirectory.noMember());
    }
    Wish wish;
    try {
      wish = change.dispatch(new Planning(map.get(), force));
    } catch (PlanRefusedException e) {
      return CompletableFuture.completedFuture(refusal(e));
    }
    Optional<String> busy = force ? Optional.empty() : busy(map.get(), wish);
    if (busy.isPresent()) {
      return CompletableFuture.completedFuture(inFlight(busy.get()));
    }
    return guard
        .apply(wish.groups())
        .thenCompose(allowed -> propose.apply(wish.command(), deadline))
        .thenCompose(result ->
            result instanceof ClusterResult.Accepted && wish.then().isPresent()
                ? propose.apply(wish.then().get(), deadline)
                : CompletableFuture.completedFuture(result))
        .thenCompose(result ->
            result instanceof ClusterResult.EpochMismatch && repetitions > 0
                ? attempt(change, force, guard, deadline, repetitions - 1)
                : CompletableFuture.completedFuture(reply(wish, result)));
  }

  private Optional<String> busy(ClusterMap map, Wish wish) {
    return wish.groups().stream()
        .map(GroupPreference::group)
        .filter(group -> wish.then().isEmpty() && !groups.isDormant(map, group))
        .filter(group -> !groups.placed(map, group))
        .findFirst();
  }

  /** Warns of a group that will not outlast a zone. */
  private NodeChangeResult made(long epoch, Wish wish) {
    ClusterMap map = directory.map().orElseThrow();
    ZoneRule rule = new ZoneRule(map);
    String warning =
        new PlacementRules(map)
            .placed(wish.groups()).stream()
                .filter(group -> !group.slots().isEmpty())
                .flatMap(group -> rule.breach(group.name(), group.voters()).stream())
                .findFirst()
                .orElse("");
    return new NodeChangeResult(Verdict.MADE, warning, epoch, wish.groups());
  }

  private NodeChangeResult reply(Wish wish, ClusterResult result) {
    if (result instanceof ClusterResult.Accepted accepted) {
      if (wish.handsOver()) {
        wish.groups().forEach(group -> handOver.accept(group.group()));
      }
      return made(accepted.epoch(), wish);
    }
    if (result instanceof ClusterResult.InvalidPlacement invalid) {
      return NodeChangeResult.not(Verdict.REFUSED, invalid.reason());
    }
    if (result instanceof ClusterResult.UnknownNode unknown) {
      return NodeChangeResult.not(Verdict.NO_SUCH_NODE, unknown.name());
    }
    return NodeChangeResult.not(
        Verdict.UNDER_WAY, "the cluster map changes all the time: try again");
  }

  /**
   * A planned change, ready to be proposed.
   *
   * @param groups whose voters change
   * @param handsOver whether leadership is to go over at once
   * @param then follows {@code command}; such a change waits for no other
   */
  private record Wish(
      ClusterCommand command,
      List<GroupPreference> groups,
      boolean handsOver,
      Optional<ClusterCommand> then) {
    Wish(ClusterCommand command, List<GroupPreference> groups, boolean handsOver) {
      this(command, groups, handsOver, Optional.empty());
    }
  }

  /** Plans on one map. */
  private final class Planning implements NodeChange.Handler<Wish> {
    private final ClusterMap map;
    private final ZoneRule rule;
    private final boolean force;

    Planning(ClusterMap map, boolean force) {
      this.map = map;
      this.rule = new ZoneRule(map);
      this.force = force;
    }

    private Wish placed(boolean handsOver, Function<PlacementPlanner, PlacementPlan> way) {
      PlacementPlan plan = way.apply(groups.planner(map));
      if (!force) {
        plan.groups().forEach(this::demandZones);
      }
      return new Wish(plan.command(map.epoch()), plan.groups(), handsOver);
    }

    private void demandZones(GroupPreference wish) {
      List<String> present = map.group(wish.group()).orElseThrow().voters();
      Optional<String> breach = rule.breach(wish.group(), wish.voters());
      if (breach.isPresent() && rule.canHold() && rule.breach(wish.group(), present).isEmpty()) {
        throw new PlanRefusedException(
            "afterwards " + breach.get() + ": add a node in another zone, or use --force");
      }
    }

    @Override
    public Wish add(NodeChange.Add change) {
      // Beside other members such a node does not start, so no other one needs to be asked.
      Optional<String> obstacle =
          !force && seedsOnlyItself.getAsBoolean()
              ? SeedRules.obstacle(map, change)
              : Optional.empty();
      if (obstacle.isPresent()) {
        throw new PlanRefusedException(obstacle.get());
      }
      return new Wish(
          new MembershipCommand.AddNode(
              change.node(), change.http(), change.raft(), change.standby()),
          List.of(),
          false);
    }

    @Override
    public Wish remove(NodeChange.Remove change) {
      Optional<NodeRecord> node = map.node(change.node());
      node.filter(found -> found.standing() != MemberState.LEAVING).ifPresent(this::removable);
      return new Wish(new MembershipCommand.RemoveNode(change.node()), List.of(), false);
    }

    private void removable(NodeRecord node) {
      List<String> wanted = hosts(group -> group.voters().contains(node.name()));
      if (!wanted.isEmpty()) {
        throw new PlanRefusedException(
            "node "
                + node.name()
                + " should host "
                + String.join(", ", wanted)
                + ": drain it first");
      }
      List<String> left =
          hosts(group ->
              groups
                  .actual(group.name())
                  .map(all -> node.isStandby() ? new GroupPlacement(all.voters(), List.of()) : all)
                  .filter(awaited -> awaited.on(node.raft()))
                  .isPresent());
      if (!left.isEmpty()) {
        throw new PlanRefusedException(
            "node "
                + node.name()
                + " still has replicas of "
                + String.join(", ", left)
                + ": wait until it is drained");
      }
      demandMetaQuorum(node.name());
    }

    private List<String> hosts(Predicate<GroupRecord> how) {
      return map.begunGroups().stream()
          .filter(group -> !group.name().equals(ClusterMap.META_GROUP))
          .filter(how)
          .map(GroupRecord::name)
          .toList();
    }

    private void demandMetaQuorum(String leaving) {
      List<String> voters =
          map.group(ClusterMap.META_GROUP).orElseThrow().voters().stream()
              .filter(name -> !name.equals(leaving))
              .toList();
      Set<String> live = groups.live(map);
      long up = voters.stream().filter(live::contains).count();
      if (2 * up <= voters.size()) {
        throw new PlanRefusedException(
            "meta would lose its quorum: of "
                + String.join(", ", voters)
                + " only "
                + up
                + " is up: start one of the others, or remove one that is not up first");
      }
    }

    @Override
    public Wish drain(NodeChange.Drain change) {
      return placed(false, planner -> planner.drain(change.node(), force));
    }

    @Override
    public Wish undrain(NodeChange.Undrain change) {
      return placed(false, planner -> planner.undrain(change.node()));
    }

    @Override
    public Wish demote(NodeChange.Demote change) {
      return placed(false, planner -> planner.demote(change.node(), force));
    }

    @Override
    public Wish promote(NodeChange.Promote change) {
      return placed(false, planner -> planner.promote(change.node()));
    }

    @Override
    public Wish switchSite(NodeChange.Switch change) {
      // The zones of the site that is left say nothing about the other.
      PlacementPlan plan = new SiteSwitch(map, groups.liveness(map), change.nodes()).plan(force);
      return new Wish(plan.command(map.epoch()), plan.groups(), false);
    }

    @Override
    public Wish replace(NodeChange.Replace change) {
      return placed(false, planner -> planner.replace(change.old(), change.next(), force));
    }

    @Override
    public Wish place(NodeChange.AssignVoters change) {
      return placed(
          false,
          planner -> planner.place(change.group(), change.voters(), change.mayShrink() || force));
    }

    @Override
    public Wish lead(NodeChange.Lead change) {
      Wish wish = placed(true, planner -> planner.prefer(change.group(), change.node()));
      // The node may be the preferred leader already, while another one leads.
      List<String> voters = map.group(change.group()).orElseThrow().voters();
      return wish.groups().isEmpty()
          ? new Wish(wish.command(), List.of(new GroupPreference(change.group(), voters)), true)
          : wish;
    }

    @Override
    public Wish balanceLeaders(NodeChange.BalanceLeaders change) {
      return placed(true, PlacementPlanner::balanceLeaders);
    }

    @Override
    public Wish preferZones(NodeChange.PreferZones change) {
      List<String> zones = change.zones().stream().distinct().toList();
      if (!rule.zones().containsAll(zones)
          || zones.size() > PlacementCommand.PreferZones.ZONES_MAX) {
        throw new PlanRefusedException(
            "name up to "
                + PlacementCommand.PreferZones.ZONES_MAX
                + " of the nodes' zones: "
                + rule.zones());
      }
      PlacementPlan plan = groups.planner(map.withLeaderZones(zones)).balanceLeaders();
      return new Wish(
          plan.command(map.epoch()),
          plan.groups(),
          true,
          Optional.of(new PlacementCommand.PreferZones(zones)));
    }

    @Override
    public Wish spread(NodeChange.Spread change) {
      return placed(false, PlacementPlanner::spread);
    }

    @Override
    public Wish table(NodeChange.Table change) {
      // hustdb's tools know no zones, and cannot force a change.
      PlacementPlan plan = groups.planner(map).lead(change.firsts());
      return new Wish(plan.command(map.epoch()), plan.groups(), false);
    }

    @Override
    public Wish abandonCache(NodeChange.AbandonCache change) {
      Optional<CacheGroup> cache = new CacheAbandonment(map, groups, change).epochToEnd();
      PlacementPlan plan =
          cache
              .map(ending -> groups.planner(map).restart(ending.name()))
              .orElse(new PlacementPlan(List.of(), List.of()));
      List<CacheVoter> votes = change.lost().stream().distinct().map(CacheVoter::lost).toList();
      return new Wish(
          plan.command(map.epoch()),
          plan.groups(),
          false,
          cache.map(
              ending -> new CacheRosterCommand.RecordCacheVoters(ending.name(), votes, true)));
    }
  }
}
