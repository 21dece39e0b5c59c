package io.raftwood.server.member;

import io.raftwood.cache.machine.CacheActivity;
import io.raftwood.cache.machine.CacheMachine;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.level.FeatureLevel;
import io.raftwood.membership.control.MetaLevel;
import io.raftwood.membership.join.BuildTooOldException;
import io.raftwood.membership.join.DataDirectory;
import io.raftwood.membership.join.JoinOutcome;
import io.raftwood.membership.join.NodeIdentity;
import io.raftwood.membership.level.FloorCheck;
import io.raftwood.membership.level.JoinLevelGuard;
import io.raftwood.membership.level.KnownSince;
import io.raftwood.membership.level.LevelControl;
import io.raftwood.membership.level.LevelRaiser;
import io.raftwood.membership.level.LevelService;
import io.raftwood.membership.level.MemberLevels;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Query;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.apply.LevelGate;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.raft.machine.Machine;
import io.raftwood.routing.RequestRules;
import io.raftwood.server.replica.GroupMachines;
import io.raftwood.server.replica.NodeExits;
import io.raftwood.server.replica.ReplicaHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/** The cluster's feature level as this node knows it, and this node's part in raising it. */
public final class NodeLevels implements MetaLevel {
  /** How long to wait for a new cluster's first raise; one that takes longer is blocked. */
  private static final Duration BEGINNING = Duration.ofSeconds(15);

  private final DataDirectory data;
  private final ReplicaHost replicas;
  private final ClusterDirectory cluster;
  private final MemberLevels members;
  private final JoinLevelGuard newcomers;
  private final LevelRaiser raiser;
  private final LevelControl control;
  private final FloorWait floor;
  private final BooleanSupplier current;
  private volatile int known = FeatureLevel.FIRST;
  private volatile Optional<Deadline> begun = Optional.empty();

  /**
   * Serves the messages about levels.
   *
   * @param current whether this node's replica of the meta group has caught up since the start
   */
  public NodeLevels(
      JRaftRuntime runtime,
      DataDirectory data,
      ClusterDirectory cluster,
      ReplicaHost replicas,
      NodeExits endings,
      Optional<Duration> raiseDelay,
      BooleanSupplier current) {
    this.data = data;
    this.replicas = replicas;
    this.current = current;
    this.cluster = cluster;
    members = new MemberLevels(runtime.transport());
    newcomers = new JoinLevelGuard(cluster::map, members, this::highest);
    raiser = new LevelRaiser(cluster::map, replicas::replicas, members, newcomers, raiseDelay);
    floor = new FloorWait(data, replicas, new FloorCheck(members), runtime.ticker());
    control = new LevelControl(cluster::map, members, this::level, this::obstacle);
    KnownSince since =
        KnownSince.open(data.path(), data.current().starts(), System::currentTimeMillis);
    runtime.serve(
        PeerMessageKind.FEATURE_LEVEL,
        new LevelService(
            () -> self(data.current()),
            data,
            since::seconds,
            task -> new Thread(task, "level-note").start(),
            level -> endings.refused(tooOld(level))));
  }

  private static LevelService.Self self(NodeIdentity identity) {
    return new LevelService.Self(identity.name(), identity.incarnation(), identity.clusterId());
  }

  private static JoinOutcome.Refused tooOld(int level) {
    return new JoinOutcome.Refused(
        JoinOutcome.Reason.BUILD_TOO_OLD,
        new BuildTooOldException("the cluster", level).getMessage());
  }

  @Override
  public int level() {
    int level = known;
    if (level < FeatureLevel.NEWEST) {
      level = replicas.find(ClusterMap.META_GROUP).map(RaftGroup::level).orElse(level);
      known = level;
    }
    return level;
  }

  /** The level by which requests are admitted. A group that is still below it refuses them. */
  private int served() {
    return Math.max(level(), FeatureLevel.OLDEST_SERVED);
  }

  private Optional<String> obstacle() {
    if (beginning()) {
      return Optional.of("the new cluster is about to be raised");
    }
    return floor.obstacle().or(this::awaitedRaise);
  }

  /** The cache, and a group without a leader, are judged by checks that can excuse them. */
  private Optional<String> awaitedRaise() {
    return replicas.replicas().stream()
        .filter(replica -> replica.level() < FeatureLevel.OLDEST_SERVED)
        .filter(replica -> !CacheRoster.names(replica.group()) && replica.leader().isPresent())
        .findFirst()
        .map(replica -> replica.group() + " has not reached level " + FeatureLevel.OLDEST_SERVED);
  }

  /** Whether a new cluster awaits its first raise. Founders note the newest level beforehand. */
  private boolean beginning() {
    NodeIdentity self = data.current();
    return (self.starts() == 1 || data.isFounding())
        && self.index() == 0
        && data.level() == FeatureLevel.NEWEST
        && begun.filter(end -> !end.passed()).isPresent()
        && replicas.replicas().stream().anyMatch(group -> group.level() < FeatureLevel.NEWEST);
  }

  @Override
  public boolean hasJustFounded() {
    return data.isFounding();
  }

  @Override
  public boolean beginsAtNewest() {
    return level() >= FeatureLevel.NEWEST
        || (data.level() == FeatureLevel.NEWEST
            && cluster.map().filter(members::anyLacksNewest).isEmpty());
  }

  private int highest() {
    return replicas.replicas().stream().mapToInt(RaftGroup::level).max().orElse(FeatureLevel.FIRST);
  }

  public FloorWait floor() {
    return floor;
  }

  public JoinLevelGuard newcomers() {
    return newcomers;
  }

  /** Takes the next step towards a higher level, if there is one; every 500 ms. */
  public void tick() {
    if (begun.isEmpty()) {
      begun = Optional.of(Deadline.after(BEGINNING));
    }
    raiser.tick(level());
    if (hasJustFounded() && level() < FeatureLevel.NEWEST) {
      // For beginsAtNewest: otherwise only the leader asks.
      cluster.map().ifPresent(members::refresh);
    }
  }

  /** Refuses to send what a member of the cluster may be unable to read. */
  public RequestRules rules(Predicate<Query> isShort) {
    return rules(isShort, this::served, () -> Math.max(served(), expectedLevel()));
  }

  /**
   * The same for a cluster that is at {@code level}, and may turn out to be at {@code expected}.
   */
  public static RequestRules rules(
      Predicate<Query> isShort, IntSupplier level, IntSupplier expected) {
    List<Machine> machines = new ArrayList<>(GroupMachines.ofAllFamilies());
    machines.add(new CacheMachine(new CacheActivity(0)));
    LevelGate gate = new LevelGate("the cluster", machines);
    return new LevelRules(gate, isShort, level, expected);
  }

  /** The level that the meta group may turn out to have. An empty disk says nothing about it. */
  private int expectedLevel() {
    if (current.getAsBoolean()) {
      return level();
    }
    return data.current().starts() == 1 ? FeatureLevel.NEWEST : data.level();
  }

  /** The operator's interface to the feature level. */
  public LevelControl control() {
    return control;
  }
}
