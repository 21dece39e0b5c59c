package io.raftwood.membership.control;

import io.raftwood.membership.cache.CacheEpochs;
import io.raftwood.membership.growth.GrowthExecutor;
import io.raftwood.membership.growth.Surveyor;
import io.raftwood.membership.healing.Healer;
import io.raftwood.membership.join.HelloRequest;
import io.raftwood.membership.join.MapCatchUp;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.meta.MetaClient;
import io.raftwood.membership.placement.GroupObserver;
import io.raftwood.membership.placement.HostedReplicas;
import io.raftwood.membership.placement.LeaderPreference;
import io.raftwood.membership.placement.NodeDepartures;
import io.raftwood.membership.placement.PlacementExecutor;
import io.raftwood.membership.placement.ReplicaRetirement;
import io.raftwood.peer.PeerTransport;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The loops that every member runs from its start. Most act only while it leads the meta group, and
 * none keeps what a successor would need.
 */
public final class ControlLoops {
  /** The period of reports, and of most loops. */
  public static final long TICK_MILLIS = 500;

  private static final long SPLIT_TICK_MILLIS = 100;
  private static final long RETIREMENT_TICK_MILLIS = 2_000;

  private final Surveyor surveyor;
  private final HostedReplicas replicas;
  private final MetaClient meta;
  private final Host host;
  private final Settings settings;
  private final RuleDriver rules;
  private final GrowthExecutor growth;
  private final ZoneKeeper zones;
  private final FirstDefaults defaults;
  private final Healer healer;

  /**
   * The node's settings that concern the loops.
   *
   * @param zone empty text if it has none
   * @param strict whether a cluster that it founds does without hash tags
   * @param preferLeader whether leadership goes to each group's first voter
   */
  public record Settings(
      String self, String zone, boolean strict, boolean preferLeader, Duration electionTimeout) {}

  /**
   * The process that runs the loops.
   *
   * @param nanoClock monotonic nanoseconds
   * @param wallClock milliseconds since 1970
   * @param ticker the thread of the {@link Scheduler}
   */
  public record Host(
      MetaLevel level, LongSupplier nanoClock, LongSupplier wallClock, Executor ticker) {}

  /** Runs all its tasks on one thread. */
  public interface Scheduler {
    /** Runs {@code task} now, and every {@code millis}. */
    void every(long millis, Runnable task);
  }

  /**
   * To be made before the node has a map: requests must not be routed by an outdated slot rule.
   *
   * @param surveyor also has this node's view of the groups, and its transport
   */
  public ControlLoops(
      Surveyor surveyor,
      HostedReplicas replicas,
      MetaClient meta,
      RuleDriver.Groups data,
      Healer.Audit audit,
      Host host,
      Settings settings) {
    this.surveyor = surveyor;
    this.replicas = replicas;
    this.meta = meta;
    this.host = host;
    this.settings = settings;
    GroupObserver groups = surveyor.groups();
    ClusterDirectory directory = groups.directory();
    rules =
        new RuleDriver(
            directory, replicas, meta, data, surveyor.executor(), host.level(), settings.strict());
    growth = new GrowthExecutor(replicas::leadsMeta, directory, surveyor, replicas::tellMeta);
    zones = new ZoneKeeper(groups, replicas, meta, host, settings.self(), settings.zone());
    defaults = new FirstDefaults(directory, meta, host.level());
    healer =
        new Healer(
            groups,
            replicas,
            meta,
            surveyor.transport(),
            host.nanoClock(),
            host.wallClock(),
            audit);
    directory.onChange(map -> followRule());
  }

  /** A change of the rule does not wait for a tick, since requests wait for it. */
  private void followRule() {
    rules.expect();
    defaults.expect();
    soon(rules::tick);
    soon(defaults::tick);
  }

  private void soon(Runnable loop) {
    try {
      host.ticker().execute(onceServed(loop));
    } catch (RejectedExecutionException e) {
      // The node is stopping.
    }
  }

  /**
   * Starts the loops.
   *
   * @param hello with which this node asks another for its map
   * @param snapshot has all replicas of a group take a snapshot; never fails
   * @param report tells the other nodes at once which groups lead here
   * @param retire deletes the replicas that are due, and starts those that are wanted
   */
  public void start(
      Scheduler scheduler,
      HelloRequest hello,
      Function<String, CompletableFuture<?>> snapshot,
      Runnable report,
      Consumer<ReplicaRetirement> retire) {
    GroupObserver groups = surveyor.groups();
    ClusterDirectory directory = groups.directory();
    PeerTransport transport = surveyor.transport();
    LongSupplier clock = host.nanoClock();
    Optional<LeaderPreference> preference =
        settings.preferLeader() ? Optional.of(new LeaderPreference(clock)) : Optional.empty();
    var placement =
        new PlacementExecutor(
            replicas::leadsMeta, directory, groups, transport, preference, replicas::tellMeta);
    var departures = new NodeDepartures(replicas::leadsMeta, directory, groups, replicas::tellMeta);
    var epochs =
        new CacheEpochs(
            replicas::leadsMeta,
            directory,
            groups.board(),
            replicas::tellMeta,
            settings.electionTimeout(),
            clock);
    var splits = new SplitDriver(directory, replicas, groups, meta, snapshot, report);
    var catchUp = new MapCatchUp(hello, directory, groups.board(), transport, clock);
    var retirement = new ReplicaRetirement(settings.self(), directory, groups, clock);
    // A new cluster is not ready before its cache has begun.
    directory.onChange(map -> soon(epochs::tick));
    scheduler.every(TICK_MILLIS, onceServed(placement::tick));
    scheduler.every(TICK_MILLIS, onceServed(departures::tick));
    scheduler.every(TICK_MILLIS, onceServed(epochs::tick));
    scheduler.every(TICK_MILLIS, onceServed(splits::tick));
    scheduler.every(SPLIT_TICK_MILLIS, onceServed(splits::hurry));
    // These two only follow the cluster, and a node that is far behind needs them most.
    scheduler.every(TICK_MILLIS, catchUp::tick);
    scheduler.every(RETIREMENT_TICK_MILLIS, () -> retire.accept(retirement));
    scheduler.every(TICK_MILLIS, onceServed(rules::tick));
    scheduler.every(TICK_MILLIS, onceServed(growth::tick));
    scheduler.every(TICK_MILLIS, onceServed(zones::tick));
    scheduler.every(TICK_MILLIS, onceServed(defaults::tick));
    scheduler.every(TICK_MILLIS, onceServed(healer::tick));
  }

  /** Below the oldest level that is served, the meta group has other rules than the planners. */
  private Runnable onceServed(Runnable loop) {
    return () -> {
      if (host.level().isServed()) {
        loop.run();
      }
    };
  }

  public Surveyor surveyor() {
    return surveyor;
  }

  public GrowthExecutor growth() {
    return growth;
  }

  public ZoneKeeper zones() {
    return zones;
  }

  public FirstDefaults defaults() {
    return defaults;
  }

  public Healer healer() {
    return healer;
  }
}
