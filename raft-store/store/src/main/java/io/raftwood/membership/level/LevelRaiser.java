package io.raftwood.membership.level;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises the feature levels of the groups that this node leads: the meta group's once every member
 * has noted the next level, all others' to that of the meta group. So a node that has applied a
 * level of the meta group knows that every member reads it. {@link #tick} about every 500 ms on one
 * thread.
 */
public final class LevelRaiser {
  private static final Logger LOG = LoggerFactory.getLogger(LevelRaiser.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Supplier<Optional<ClusterMap>> map;
  private final Supplier<? extends Collection<? extends RaftGroup>> replicas;
  private final MemberLevels members;
  private final JoinLevelGuard newcomers;
  private final Optional<Duration> delay;
  private final Set<String> inFlight = ConcurrentHashMap.newKeySet();
  private volatile long proposedInTerm = -1;

  /**
   * Acts on {@code replicas}, all that run on this node.
   *
   * @param delay how long an upgraded cluster can still go back, above zero; empty if only an
   *     operator ends that
   */
  public LevelRaiser(
      Supplier<Optional<ClusterMap>> map,
      Supplier<? extends Collection<? extends RaftGroup>> replicas,
      MemberLevels members,
      JoinLevelGuard newcomers,
      Optional<Duration> delay) {
    this.map = map;
    this.replicas = replicas;
    this.members = members;
    this.newcomers = newcomers;
    this.delay = delay;
  }

  /**
   * Takes the next step of each group that this node leads.
   *
   * @param level of the meta group, as it is applied here
   */
  public void tick(int level) {
    for (RaftGroup replica : replicas.get()) {
      if (replica.group().equals(ClusterMap.META_GROUP)) {
        lookAfter(replica);
      } else if (replica.level() < level && replica.leads()) {
        once(replica, () -> propose(replica, new KernelCommand.RaiseLevel(level)));
      }
    }
  }

  private void lookAfter(RaftGroup meta) {
    if (!meta.leads()) {
      newcomers.demand(FeatureLevel.OLDEST_SERVED);
    }
    Optional<ClusterMap> known = map.get();
    if (meta.level() >= FeatureLevel.NEWEST || known.isEmpty()) {
      return;
    }
    if (meta.level() < FeatureLevel.OLDEST_SERVED) {
      // This ends a node of an earlier release that has returned, and would lead without raising.
      once(meta, () -> members.ask(known.get(), FeatureLevel.OLDEST_SERVED));
    } else if (meta.leads()) {
      raiseIfDue(meta, known.get());
    }
  }

  private void raiseIfDue(RaftGroup meta, ClusterMap known) {
    Duration upgraded = members.knownByAll(known, FeatureLevel.NEWEST);
    boolean rested = delay.filter(least -> upgraded.compareTo(least) >= 0).isPresent();
    once(
        meta,
        () ->
            members
                .ask(known, rested ? FeatureLevel.NEWEST : FeatureLevel.OLDEST_SERVED)
                .thenCompose(replied -> raiseToWhatIsNoted(meta, known)));
  }

  private CompletableFuture<?> raiseToWhatIsNoted(RaftGroup meta, ClusterMap known) {
    int noted = members.notedByAll(known);
    return noted > meta.level() ? raise(meta, noted) : CompletableFuture.completedFuture(null);
  }

  /** Runs {@code step} unless an earlier step of this group is in flight. */
  private void once(RaftGroup group, Supplier<CompletableFuture<?>> step) {
    if (inFlight.add(group.group())) {
      int before = group.level();
      step.get()
          .whenComplete((done, failure) -> {
            if (group.level() > before) {
              LOG.info("{} is at feature level {}", group.group(), group.level());
            }
            inFlight.remove(group.group());
          });
    }
  }

  /**
   * Raises the meta group. A node that registers meanwhile could be of an older build and meet the
   * raise in its log. So the level is first required of new registrations; then the map that is
   * checked must contain every earlier registration.
   */
  private CompletableFuture<?> raise(RaftGroup meta, int level) {
    long term = meta.status().term();
    newcomers.demand(level);
    return propose(meta, new KernelCommand.Raise(0, 0))
        .thenCompose(done -> mapOf(meta))
        .thenAccept(all -> requireNoted(all, level, meta, term))
        .whenComplete((done, failure) -> {
          if (failure == null) {
            proposedInTerm = term;
          } else if (proposedInTerm != term) {
            newcomers.demand(FeatureLevel.OLDEST_SERVED);
          }
          // Else an earlier attempt may still take effect.
        })
        .thenCompose(done -> propose(meta, new KernelCommand.RaiseLevel(level)));
  }

  private void requireNoted(ClusterMap all, int level, RaftGroup meta, long term) {
    if (members.notedByAll(all) < level || !meta.leads() || meta.status().term() != term) {
      throw new GroupUnavailableException("the members or their leader have changed");
    }
  }

  private static CompletableFuture<ClusterMap> mapOf(RaftGroup meta) {
    return meta.query(
            ClusterMachine.mapQuery(),
            ReadConsistency.LOCAL,
            Deadline.after(TIMEOUT),
            Runnable::run)
        .thenApply(reply -> ClusterMachine.decodeReply(reply.result()).orElseThrow());
  }

  private static CompletableFuture<Committed> propose(RaftGroup group, KernelCommand command) {
    return group.propose(command.toCommand(), Deadline.after(TIMEOUT));
  }
}
