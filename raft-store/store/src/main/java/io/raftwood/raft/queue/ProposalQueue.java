package io.raftwood.raft.queue;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.raft.ApplyProgress;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.ReplicationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Packs the commands that wait into few log entries: at most {@link
 * ProposalSettings#entriesInFlightMax} in flight, each with all waiting commands up to {@link
 * ProposalSettings#COMMANDS_PER_ENTRY_MAX}, {@link #BYTES_PER_ENTRY} or {@link
 * FairQueue#TURN_NANOS}; a larger command goes alone. A lone command goes at once; under load
 * entries grow by themselves, and every fixed cost (log sync, message, wake-up) is paid once per
 * entry. In a backlog, commands take turns ({@link FairQueue}). {@link EntryTiming} decides when an
 * entry leaves.
 *
 * <p>Thread-safe, never blocks. A thread that submits a command or completes an entry also packs
 * and sends, unless another does.
 */
public final class ProposalQueue {
  /** An entry is not filled beyond this many payload bytes. */
  public static final int BYTES_PER_ENTRY = ProposalSettings.ENTRY_BYTES;

  private final String group;
  private final int commandsMax;
  private final ByteBudget budget;
  private final ClusterClock clock;
  private final EntrySink sink;
  private final WaitingCommands waiting;
  private final EntriesInFlight flight = new EntriesInFlight();
  private final LargeCommandThrottle large;
  private final EntryTiming timing;
  private final AtomicInteger commands = new AtomicInteger();
  private final AtomicInteger pumpRequests = new AtomicInteger();

  public ProposalQueue(
      String group,
      ProposalSettings settings,
      ByteBudget budget,
      WorkingMemory memory,
      ClusterClock clock,
      EntrySink sink,
      BatchDelay delay) {
    this.group = group;
    commandsMax = settings.commandsMax();
    this.budget = budget;
    this.clock = clock;
    this.sink = sink;
    waiting = new WaitingCommands(delay::now);
    large = new LargeCommandThrottle(memory);
    timing = new EntryTiming(settings, delay, waiting, flight, large, commands::get, this::pump);
  }

  /** Proposes a command that takes no time to apply, see {@link RaftGroup#propose}. */
  public CompletableFuture<Committed> submit(Command command, Deadline deadline) {
    return submit(command, deadline, Duration.ZERO, CommandCosts.Estimate.NONE);
  }

  /** Proposes a command whose deadline is extended by {@code grace} once it is being applied. */
  public CompletableFuture<Committed> submit(
      Command command, Deadline deadline, Duration grace, CommandCosts.Estimate cost) {
    Proposal pending = new Proposal(command, deadline, grace, cost, timing.isGathering());
    if (commands.incrementAndGet() > commandsMax) {
      commands.decrementAndGet();
      return CompletableFuture.failedFuture(
          new OverloadedException(group + ": " + commandsMax + " commands are queued"));
    }
    if (!budget.tryAcquireLarge(pending.bytes())) {
      commands.decrementAndGet();
      return CompletableFuture.failedFuture(
          new OverloadedException("the node's proposal byte budget is exhausted"));
    }
    timing.queued();
    waiting.add(pending);
    pump();
    return pending.future;
  }

  /**
   * Appends a no-op entry at once, whatever is in flight. Nobody learns its outcome. It has no
   * stamp, since it may come before a new leader's time step.
   */
  public void nudge() {
    sink.append(
        EntryCodec.encode(0, List.of(KernelCommand.Raise.NOTHING)),
        new EntrySink.Outcome() {
          @Override
          public void applied(List<Bytes> results, long index) {}

          @Override
          public void failed(ReplicationException failure) {}
        });
  }

  /** Commands waiting or in flight. */
  public int size() {
    return commands.get();
  }

  /** Whether commands wait for their turn behind expensive ones. */
  public boolean isBacklogged() {
    return waiting.isBacklogged(flight.isApplying());
  }

  /**
   * Sends no more entries until {@link #resume} was called as often as this; commands wait
   * meanwhile. What is in flight when leadership changes hands has an unknown outcome: before a
   * planned change there should be nothing.
   *
   * @return completes, never with a failure, once no entry is in flight; on the thread that
   *     completed the last one, so that nothing slow may depend on it
   */
  public CompletableFuture<Void> pause() {
    CompletableFuture<Void> empty = flight.pause();
    pump();
    return empty;
  }

  /** Takes one {@link #pause} back. */
  public void resume() {
    flight.resume();
    pump();
  }

  /** See {@link RaftGroup#gather}. */
  public RaftGroup.Gather gather() {
    return timing.gather();
  }

  /** Until {@link #release}, sends only {@code purge}, which is submitted next. */
  void reserve(Command purge, boolean withCheap) {
    waiting.reserve(purge, withCheap);
  }

  void release() {
    waiting.release();
    pump();
  }

  /**
   * This replica's log has written the entries up to {@code lastIndex}. The {@code largeEntries} of
   * that write need their working memory no longer.
   */
  public void written(long lastIndex, int largeEntries) {
    timing.written(lastIndex);
    for (int i = 0; i < largeEntries; i++) {
      large.written();
    }
  }

  /** Fails everything that still waits; nothing of it was proposed. */
  public void failWaiting(ReplicationException failure) {
    refuse(pending -> true, () -> failure);
  }

  /**
   * Fails commands whose deadline has passed: those that wait were certainly not applied, the fate
   * of those in flight is unknown. Called about ten times a second.
   */
  public void tick() {
    refuse(pending -> pending.deadline.passed(), this::tooLate);
    flight.expire();
    if (timing.isGathering()) {
      pump();
    }
  }

  /**
   * Removes commands at once, not when their turn comes: it never does while the entries in flight
   * are stuck, and the commands hold bytes of the whole node's budget.
   */
  private void refuse(Predicate<Proposal> which, Supplier<ReplicationException> failure) {
    List<Proposal> refused = waiting.takeAll(which);
    if (refused.isEmpty()) {
      return;
    }
    ReplicationException why = failure.get();
    for (Proposal pending : refused) {
      settle(pending);
      pending.future.completeExceptionally(why);
    }
  }

  /** Only one thread packs at a time; others leave a request behind and go on. */
  private void pump() {
    if (pumpRequests.getAndIncrement() != 0) {
      return;
    }
    int seen = 1;
    do {
      sendAll();
      seen = pumpRequests.addAndGet(-seen);
    } while (seen != 0);
  }

  private void sendAll() {
    boolean more;
    do {
      more = sendNext();
    } while (more);
    flight.announceIfEmpty();
  }

  /** Returns whether another entry may follow now. */
  private boolean sendNext() {
    Optional<PurgeReservation> reservation = waiting.reservation();
    Proposal oldest = waiting.oldest();
    boolean idle = flight.entries() == 0;
    if (timing.holdsBack(reservation.isPresent(), oldest, idle)) {
      return false;
    }
    if (reservation.isPresent()) {
      return launch(pack(reservation.get().waiting()), true);
    }
    boolean held = large.waits(oldest.bytes());
    FairQueue.Turn turn = waiting.nextTurn(oldest, held, idle);
    return launch(pack(turn.commands()), turn.overtakes()) || !held;
  }

  /** Returns whether there was anything to send. */
  private boolean launch(List<Proposal> packed, boolean overtakes) {
    if (packed.isEmpty()) {
      return false;
    }
    Batch batch = new Batch(group, packed, timing.now());
    flight.add(batch);
    large.proposed(batch.firstBytes());
    if (packed.get(0).command.payload().length() > BYTES_PER_ENTRY) {
      large.withMemory(batch, batch.firstBytes(), () -> send(batch, overtakes), this::pump);
    } else {
      send(batch, overtakes);
    }
    return true;
  }

  /** Nothing may be thrown: the queue would never send again. */
  private void send(Batch batch, boolean overtakes) {
    BatchOutcome outcome = new BatchOutcome(batch, overtakes);
    Bytes entry;
    try {
      entry = EntryCodec.encode(clock.stamp(), batch.takeCommands());
    } catch (RuntimeException e) {
      outcome.failed(new GroupUnavailableException(group + ": not proposed: " + e.getMessage()));
      return;
    }

    try {
      sink.append(entry, outcome);
    } catch (RuntimeException e) {
      outcome.failed(new OutcomeUnknownException(group + ": while proposing: " + e));
    }
  }

  private List<Proposal> pack(Iterable<Proposal> candidates) {
    List<Proposal> batch = new ArrayList<>();
    long bytes = 0;
    long nanos = 0;
    for (Proposal head : candidates) {
      long cost = head.cost.nanos();
      if (batch.isEmpty()
          ? large.waits(head.bytes())
          : !head.mayJoin(batch.get(0), bytes) || nanos + cost > FairQueue.TURN_NANOS) {
        break;
      }
      if (!take(head)) {
        continue;
      }
      batch.add(head);
      bytes += head.bytes();
      nanos += cost;
      if (head.alone() || batch.size() == ProposalSettings.COMMANDS_PER_ENTRY_MAX) {
        break;
      }
    }
    return batch;
  }

  /** Takes a command out of the queue; false if it is refused, here or by another thread. */
  private boolean take(Proposal next) {
    if (!waiting.take(next)) {
      return false;
    }
    if (large.lasts(next)) {
      return true;
    }
    settle(next);
    next.future.completeExceptionally(
        next.deadline.passed() ? tooLate() : new OverloadedException(tooSlow()));
    return false;
  }

  private String tooSlow() {
    return group + ": too little time is left for a command of this size";
  }

  private GroupUnavailableException tooLate() {
    return new GroupUnavailableException(group + ": not proposed before the deadline");
  }

  private void settle(Proposal pending) {
    commands.decrementAndGet();
    budget.release(pending.bytes());
  }

  /** Passes on what the log reports of one entry. */
  private final class BatchOutcome implements EntrySink.Outcome {
    private final Batch batch;
    private final boolean overtakes;
    private final AtomicBoolean finished = new AtomicBoolean();

    BatchOutcome(Batch batch, boolean overtakes) {
      this.batch = batch;
      this.overtakes = overtakes;
    }

    @Override
    public ApplyProgress applying() {
      batch.beginsToApply();
      large.applying(batch.firstBytes(), timing.now() - batch.sentNanos());
      return new ApplyTimer(batch.proposals(), timing::now);
    }

    @Override
    public void applied(List<Bytes> results, long index) {
      if (results.size() != batch.size()) {
        failed(new OutcomeUnknownException(group + ": entry " + index + " gave no results here"));
        return;
      }
      if (!overtakes) {
        waiting.oldestApplied(batch.sentNanos());
      }
      timing.applied(index);
      if (finish()) {
        batch.reply(results, index);
      }
    }

    @Override
    public void failed(ReplicationException failure) {
      if (finish()) {
        batch.fail(failure);
      }
    }

    /**
     * The next entry is sent before the replies go out: the disk need not wait for them.
     *
     * @return whether this was the entry's first outcome; later ones count for nothing
     */
    private boolean finish() {
      if (!finished.compareAndSet(false, true)) {
        return false;
      }
      for (Proposal pending : batch.proposals()) {
        settle(pending);
      }
      flight.remove(batch);
      timing.replied(batch);
      large.replied(batch.firstBytes(), timing.now() - batch.sentNanos());
      // Not earlier, or another thread would send the next entry without its delay.
      flight.vacate();
      large.ended(batch);
      pump();
      return true;
    }
  }
}
