package io.raftwood.membership.control;

import io.raftwood.membership.cache.CacheEpochs;
import io.raftwood.membership.healing.Healer;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.meta.MetaClient;
import io.raftwood.membership.placement.GroupObserver;
import io.raftwood.membership.placement.HostedReplicas;
import io.raftwood.membership.placement.LeaderPreference;
import io.raftwood.membership.placement.LeadershipRequests;
import io.raftwood.membership.placement.NodeDepartures;
import io.raftwood.membership.placement.OperatorChanges;
import io.raftwood.membership.placement.PlacementExecutor;
import io.raftwood.peer.PeerTransport;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The loops that every member runs from its start. Most act only while it leads the meta group, and
 * none keeps what a successor would need.
 *
 * @param groups the state of the groups, by this node's map and reports
 * @param nanoClock monotonic nanoseconds
 */
public record ControlLoops(
    GroupObserver groups,
    HostedReplicas replicas,
    MetaClient meta,
    PeerTransport transport,
    LongSupplier nanoClock,
    Settings settings) {
  /** The period of reports, and of most loops. */
  public static final long TICK_MILLIS = 500;

  private static final long SPLIT_TICK_MILLIS = 100;

  /**
   * The node's settings that concern the loops.
   *
   * @param preferLeader whether leadership goes to each group's first voter
   */
  public record Settings(boolean preferLeader, Duration electionTimeout) {}

  /** Runs all its tasks on one thread. */
  public interface Scheduler {
    /** Runs {@code task} now, and {@code millis} after each run. */
    void every(long millis, Runnable task);
  }

  /**
   * Starts the loops.
   *
   * @param snapshot has all replicas of a group take a snapshot; never fails
   * @param report tells the other nodes at once which groups lead here
   */
  public void start(
      Scheduler scheduler, Function<String, CompletableFuture<?>> snapshot, Runnable report) {
    ClusterDirectory directory = groups.directory();
    PlacementExecutor placement =
        new PlacementExecutor(
            replicas::leadsMeta,
            directory,
            groups,
            transport,
            settings.preferLeader()
                ? Optional.of(new LeaderPreference(nanoClock))
                : Optional.empty(),
            replicas::tellMeta);
    NodeDepartures departures =
        new NodeDepartures(replicas::leadsMeta, directory, groups, replicas::tellMeta);
    CacheEpochs epochs =
        new CacheEpochs(
            replicas::leadsMeta,
            directory,
            groups.board(),
            replicas::tellMeta,
            settings.electionTimeout(),
            nanoClock);
    SplitDriver splits = new SplitDriver(directory, replicas, groups, meta, snapshot, report);
    scheduler.every(TICK_MILLIS, placement::tick);
    scheduler.every(TICK_MILLIS, departures::tick);
    scheduler.every(TICK_MILLIS, epochs::tick);
    scheduler.every(SPLIT_TICK_MILLIS, splits::tick);
  }

  /** Executes operators' changes of nodes and placement. */
  public OperatorChanges changes() {
    return new OperatorChanges(
        groups.directory(),
        groups,
        meta::catchUp,
        meta::propose,
        new LeadershipRequests(groups.directory(), groups, transport));
  }

  /** The loop that heals, which its caller starts; see {@link Healer.Surroundings}. */
  public Healer healer(LongSupplier wallClock, BooleanSupplier hasJustFounded, Healer.Audit audit) {
    return new Healer(
        groups,
        replicas,
        meta,
        transport,
        new Healer.Surroundings(nanoClock, wallClock, hasJustFounded, audit));
  }
}
