package io.raftwood.raft.time;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.apply.TimeRow;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand.StepTime;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.queue.ClusterClock;
import io.raftwood.raft.queue.EntrySink;
import io.raftwood.raft.queue.ProposalQueue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keeper of replicated time. Before a leader serves, it compares that time with the wall clocks
 * of its voters and steps over an outage; from then on it keeps the stored lag up to date, from
 * which the next leader tells how long an outage was. Thread-safe; nothing blocks.
 */
public final class TimeKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(TimeKeeper.class);

  /** A clock that is 10 % slow loses less than the margin of the stored lag in this time. */
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private final String group;
  private final Optional<Duration> stepMax;
  private final ReplicaState state;
  private final ClusterClock clock;
  private final WallClocks walls;
  private final ProposalQueue proposals;
  private final EntrySink sink;

  private volatile Leadership leadership = new Leadership();
  private volatile boolean running;

  /**
   * The keeper of a replica that does not lead yet.
   *
   * @param stepMax the longest outage that is stepped over; empty to leave time alone altogether
   * @param proposals waits for the first comparison
   * @param sink takes the steps, which pass {@code proposals} by
   */
  public TimeKeeper(
      String group,
      Optional<Duration> stepMax,
      ReplicaState state,
      ClusterClock clock,
      WallClocks walls,
      ProposalQueue proposals,
      EntrySink sink) {
    this.group = group;
    this.stepMax = stepMax;
    this.state = state;
    this.clock = clock;
    this.walls = walls;
    this.proposals = proposals;
    this.sink = sink;
  }

  /**
   * How far replicated time is behind the wall clocks of a majority.
   *
   * @param clockMillis the replicated time of now
   * @param millis 0 or more
   * @param leadMillis how far it is ahead of them instead; 0 or more
   */
  public record Lag(long clockMillis, long millis, long leadMillis) {}

  /**
   * Completes, never with a failure, when the present or next leadership may serve, or has ended.
   * Not to be completed by the caller.
   */
  public CompletableFuture<Void> settled() {
    return leadership.settled;
  }

  /** This replica is about to lead: commands wait from now on. Apply thread only. */
  public void leaderStarting() {
    if (keepsTime()) {
      var unused = proposals.pause();
      leadership.settled.thenRun(proposals::resume);
    } else {
      leadership.settled.complete(null);
    }
  }

  /** This replica leads. Apply thread only. */
  public void leaderStarted() {
    leadership.begun = true;
    if (running) {
      tick();
    }
  }

  /** This replica leads no longer. */
  public void leaderStopped() {
    Leadership ended = leadership;
    leadership = new Leadership();
    ended.settled.complete(null);
  }

  /** About ten times a second, once the replica has started; before, nothing is asked or sent. */
  public void tick() {
    running = true;
    Leadership now = leadership;
    boolean first = !now.settled.isDone();
    boolean due = now.begun && keepsTime() && (first || now.next.passed());
    if (!due || !now.busy.compareAndSet(false, true)) {
      return;
    }
    compare(now)
        .thenCompose(
            found -> now.settled.isDone() ? commit(found.whileLeading()) : start(now, found))
        .whenComplete((done, failure) -> {
          if (failure == null) {
            now.settled.complete(null);
          } else if (first && now == leadership && now.patience.passed()) {
            now.patience = Deadline.after(PERIOD.multipliedBy(10));
            LOG.warn("{}: requests wait for the time: {}", group, failure.getMessage());
          }
          now.next = Deadline.after(PERIOD);
          now.busy.set(false);
        });
  }

  /** Asks the voters. Fails with {@link GroupUnavailableException}, also if this is no leader. */
  public CompletableFuture<Lag> lag() {
    return compareSettled().thenApply(found -> new Lag(found.clock(), found.lag(), found.lead()));
  }

  /**
   * Steps over all lag, at an operator's wish: records end early that were written meanwhile. Fails
   * with a {@link ReplicationException}; it is safe to repeat.
   *
   * @return the lag that there was
   */
  public CompletableFuture<Lag> stepOverLag() {
    return compareSettled()
        .thenCompose(found -> {
          LOG.warn("{}: time steps {} ms forward, as requested by an operator", group, found.lag());
          return commit(Optional.of(found.stepTo(found.clock() + found.lag())))
              .thenApply(done -> new Lag(found.clock(), found.lag(), found.lead()));
        });
  }

  private boolean keepsTime() {
    return stepMax.isPresent();
  }

  private CompletableFuture<TimeComparison> compareSettled() {
    Leadership now = leadership;
    return now.begun && keepsTime()
        ? now.settled.thenCompose(done -> compare(now))
        : CompletableFuture.failedFuture(new GroupUnavailableException(group + ": no leader here"));
  }

  private CompletableFuture<TimeComparison> compare(Leadership asking) {
    return walls
        .read()
        .thenApply(wall -> {
          if (asking != leadership) {
            throw new GroupUnavailableException(group + ": the leader has changed");
          }
          return new TimeComparison(
              state.applied().clockMillis(), clock.stamp(), state.read(TimeRow::read), wall);
        });
  }

  /**
   * The clock goes on from where a step leads, so it lags by as long as the step took to commit.
   * That is stored before the first write, or the next leader would take it for an outage.
   */
  private CompletableFuture<Void> start(Leadership starting, TimeComparison found) {
    Optional<StepTime> first = atStart(found);
    if (first.filter(step -> step.toMillis() > 0).isEmpty()) {
      return commit(first);
    }
    return commit(first)
        .thenCompose(stepped -> compare(starting))
        .thenCompose(after -> commit(after.whileLeading()));
  }

  private Optional<StepTime> atStart(TimeComparison found) {
    Duration limit = stepMax.orElseThrow();
    long seconds = Duration.ofMillis(found.outage()).toSeconds();
    if (seconds > 0 && found.outage() > limit.toMillis()) {
      LOG.warn(
          "{}: an outage of {} s exceeds raft.time-step-max: replicated time now lags; see"
              + " 'raftwood admin time'",
          group,
          seconds);
    } else if (seconds > 0) {
      LOG.info("{}: time steps over an outage of {} s", group, seconds);
    }
    return found.atStart(limit);
  }

  private CompletableFuture<Void> commit(Optional<StepTime> step) {
    if (step.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    // Without a stamp all the way from the last entry counts as stepped.
    long stamp = step.get().toMillis() > 0 ? 0 : clock.stamp();
    Commit commit = new Commit(new CompletableFuture<>());
    sink.append(EntryCodec.encode(stamp, List.of(step.get().toCommand())), commit);
    return commit.done;
  }

  private record Commit(CompletableFuture<Void> done) implements EntrySink.Outcome {
    @Override
    public void applied(List<Bytes> results, long index) {
      done.complete(null);
    }

    @Override
    public void failed(ReplicationException failure) {
      done.completeExceptionally(failure);
    }
  }

  /** One leadership, from the end of the one before. */
  private static final class Leadership {
    final CompletableFuture<Void> settled = new CompletableFuture<>();
    final AtomicBoolean busy = new AtomicBoolean();
    volatile boolean begun;
    volatile Deadline next = Deadline.after(Duration.ZERO);

    /** Until when another failure is not logged. */
    volatile Deadline patience = Deadline.after(Duration.ZERO);
  }
}
