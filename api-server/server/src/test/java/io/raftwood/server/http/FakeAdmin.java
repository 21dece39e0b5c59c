package io.raftwood.server.http;

import io.raftwood.admin.Alarm;
import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.GroupCheck;
import io.raftwood.admin.GrowthAdmin;
import io.raftwood.admin.HealthCheck;
import io.raftwood.admin.JobProgress;
import io.raftwood.admin.LevelAdmin;
import io.raftwood.admin.LevelReport;
import io.raftwood.admin.LimitAdmin;
import io.raftwood.admin.NodeChange;
import io.raftwood.admin.NodeChangeResult;
import io.raftwood.admin.NodeControls;
import io.raftwood.admin.NodeHealth;
import io.raftwood.admin.NodeSample;
import io.raftwood.admin.NodeStats;
import io.raftwood.admin.ReplicaReport;
import io.raftwood.admin.SnapshotReport;
import io.raftwood.admin.SyncStatus;
import io.raftwood.admin.TimeAdmin;
import io.raftwood.admin.TimeAdmin.GroupTime;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.placement.PlacementPlanner;
import io.raftwood.cluster.user.Users;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.pubsub.SubscriptionCommand.Count;
import io.raftwood.slot.RoutingKey;
import io.raftwood.top.ClusterTop;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster of two nodes on paper. */
final class FakeAdmin implements ClusterAdmin {
  private final ClusterTop top = new FakeTop();
  private final FakeControls controls = new FakeControls();
  private volatile boolean ready = true;
  private volatile PeerId voter = new PeerId("127.0.0.1", 9081, 0);
  private volatile String leader = "n1";
  private volatile boolean joined = true;
  private volatile boolean checks = true;
  private volatile CompletableFuture<Void> hashed = CompletableFuture.completedFuture(null);
  private volatile boolean formerLeader;
  private final FakeMeta meta = new FakeMeta();
  private final FakeCacheAdmin cache = new FakeCacheAdmin();
  private volatile List<String> lagging = List.of();
  private volatile List<Alarm> alarms = List.of();
  private volatile int level = 1;
  private volatile String obstacle = "";
  private volatile NodeChangeResult response = NodeChangeResult.made(7, List.of());
  private final List<String> changes = new CopyOnWriteArrayList<>();
  private final List<NodeSample> samples = new CopyOnWriteArrayList<>();

  @Override
  public ClusterTop top() {
    return top;
  }

  /** Tests add to it. */
  @Override
  public List<NodeSample> samples() {
    return samples;
  }

  void ready(boolean value) {
    ready = value;
  }

  void joined(boolean value) {
    joined = value;
  }

  /** From now on checks and changes of nodes end when {@code done} completes. */
  void checksEndWith(CompletableFuture<Void> done) {
    hashed = done;
  }

  void checks(boolean value) {
    checks = value;
  }

  /** From now on the copies of these nodes lag behind. */
  void lagging(String... nodes) {
    lagging = List.of(nodes);
  }

  /** From now on the nodes' HTTP ports are those behind {@code port}. */
  void hosts(int port) {
    meta.hosts(port);
  }

  /** From now on {@code node} leads, and is the only voter. */
  void votesAlone(String node) {
    leader = node;
    voter = meta.map().peerOf("data-0", node).orElseThrow();
  }

  void alarm(String name, String detail) {
    alarms = List.of(new Alarm(name, detail));
  }

  @Override
  public List<Alarm> alarms() {
    return alarms;
  }

  /** From now on the cluster has this feature level. */
  public void hasLevel(int other) {
    level = other;
  }

  /** From now on n2 holds the feature level back for this reason, or nobody if it is empty. */
  void holdLevelBack(String why) {
    obstacle = why;
  }

  @Override
  public GrowthAdmin growth() {
    return new EmptyDatabases(this);
  }

  @Override
  public LimitAdmin limits() {
    return new EmptyDatabases(this);
  }

  @Override
  public FakeCacheAdmin cache() {
    return cache;
  }

  @Override
  public TimeAdmin time() {
    return new TimeAdmin() {
      @Override
      public CompletableFuture<List<GroupTime>> look() {
        return CompletableFuture.completedFuture(
            List.of(
                new GroupTime("data-0", "", 90_000, 0, 12, true),
                new GroupTime("data-1", "no leader", 0, 0, 0, false)));
      }

      @Override
      public CompletableFuture<List<GroupTime>> step() {
        return look();
      }

      @Override
      public List<Alarm> alarms() {
        return List.of();
      }
    };
  }

  @Override
  public Map<String, Double> moves() {
    return Map.of("data-0", 0.425);
  }

  @Override
  public List<String> healing() {
    return List.of();
  }

  @Override
  public LevelAdmin levels() {
    return new LevelAdmin() {
      @Override
      public int level() {
        return level;
      }

      @Override
      public int newest() {
        return 2;
      }

      @Override
      public Optional<String> obstacle() {
        return Optional.empty();
      }

      @Override
      public CompletableFuture<LevelReport> look() {
        Optional<String> why = Optional.of(obstacle).filter(text -> !text.isEmpty());
        return CompletableFuture.completedFuture(
            new LevelReport(
                level,
                2,
                List.of(
                    new LevelReport.Node("n1", 2, Optional.empty()),
                    new LevelReport.Node("n2", why.isPresent() ? 0 : 2, why))));
      }

      @Override
      public CompletableFuture<LevelReport> raise() {
        level = obstacle.isEmpty() ? 2 : level;
        return look();
      }
    };
  }

  @Override
  public SyncStatus sync() {
    return new SyncStatus() {
      @Override
      public List<String> lagging(RoutingKey key) {
        return lagging;
      }

      @Override
      public List<Count> counts() {
        return clusterMap().map(ClusterMap::nodes).orElse(List.of()).stream()
            .map(node -> count(node.http().toString()))
            .toList();
      }

      private Count count(String http) {
        return lagging.contains(http) ? new Count(http, 12, 5) : new Count(http, 0, 0);
      }
    };
  }

  @Override
  public Optional<ClusterMap> clusterMap() {
    if (!joined) {
      return Optional.empty();
    }
    return Optional.of(meta.map());
  }

  /** The meta group behind. */
  FakeMeta meta() {
    return meta;
  }

  @Override
  public Users users() {
    return meta.users();
  }

  @Override
  public CompletableFuture<ClusterResult> propose(ClusterCommand command, Deadline deadline) {
    return meta.propose(command);
  }

  /** From now on n2 is known to have led before it went down. */
  void formerLeader() {
    formerLeader = true;
  }

  @Override
  public List<ReplicaReport> replicas() {
    ReplicaReport former = new ReplicaReport("n2", 25_000, leader("n2", 3));
    ReplicaReport present = new ReplicaReport(leader, 0, leader(leader, 4));
    return formerLeader ? List.of(present, former) : List.of(present);
  }

  private ReplicaStatus leader(String node, long term) {
    return new ReplicaStatus(
        "data-0",
        ReplicaStatus.Role.LEADER,
        Optional.of(node),
        term,
        12,
        11,
        10,
        9,
        0,
        List.of(voter),
        List.of());
  }

  @Override
  public List<NodeHealth> vitals() {
    return List.of(new NodeHealth("n1", 0, new NodeStats("1.2.3", 3_000, 4_000, DiskSpace.AMPLE)));
  }

  @Override
  public NodeControls controls() {
    return controls;
  }

  @Override
  public List<HealthCheck> readiness() {
    return Stream.concat(cache.checks.stream(), ownChecks()).toList();
  }

  private Stream<HealthCheck> ownChecks() {
    return Stream.of(
        new HealthCheck("joined", true, ""),
        new HealthCheck("raft-leader:data-0", ready, ready ? "n1 leads" : "no leader for 3 s"));
  }

  @Override
  public CompletableFuture<List<GroupCheck>> check(JobProgress progress) {
    if (!checks) {
      return CompletableFuture.failedFuture(new GroupUnavailableException("no quorum"));
    }
    progress.update("data-0", "n1", 3 << 20);
    // On a thread of nobody's: the port names no executor.
    return hashed.thenApplyAsync(done ->
        List.of(
            new GroupCheck(
                "data-0",
                7,
                List.of(
                    new GroupCheck.ReplicaHash("n1", Optional.of("ab"), 5, ""),
                    new GroupCheck.ReplicaHash("n2", Optional.empty(), 0, "unreachable")))));
  }

  @Override
  public CompletableFuture<NodeChangeResult> change(
      NodeChange change,
      boolean force,
      Function<List<GroupPreference>, CompletableFuture<Void>> guard,
      Deadline deadline) {
    changes.add(change + (force ? " by force" : ""));
    return hashed.thenApply(done -> response);
  }

  @Override
  public NodeChangeResult plan(NodeChange change, boolean force) {
    return response;
  }

  /** From now on changes are answered so. */
  void respondChanges(NodeChangeResult next) {
    response = next;
  }

  /** The changes that were asked for. */
  List<String> changes() {
    return changes;
  }

  @Override
  public PlacementPlanner planner(ClusterMap map) {
    return new PlacementPlanner(
        map, map.nodes().stream().map(NodeRecord::name).collect(Collectors.toSet()));
  }

  @Override
  public boolean settled(String group) {
    return group.equals("data-0");
  }

  @Override
  public CompletableFuture<List<SnapshotReport>> snapshot(
      Optional<String> group, JobProgress progress) {
    return CompletableFuture.completedFuture(
        List.of(new SnapshotReport(group.orElse("data-0"), "n1", true, "")));
  }
}
