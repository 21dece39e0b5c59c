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
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.failure.SlotsMovedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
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
 * entry. In a backlog, commands take turns ({@link FairQueue}). Between distant nodes, entries
 * {@linkplain BatchDelay#overlaps overlap}.
 *
 * <p>Thread-safe, never blocks. A thread that submits a command or completes an entry also packs
 * and sends, unless another does.
 */
public final class ProposalQueue {
  /** An entry is not filled beyond this many payload bytes. */
  public static final int BYTES_PER_ENTRY = ProposalSettings.ENTRY_BYTES;

  /** One entry is synced while the other travels. */
  private static final int NEAR_ENTRIES_IN_FLIGHT = 2;

  private final String group;
  private final ProposalSettings settings;
  private final ByteBudget budget;
  private final ClusterClock clock;
  private final EntrySink sink;
  private final BatchDelay delay;

  private final FairQueue turns;
  private final Set<Batch> inFlightBatches = ConcurrentHashMap.newKeySet();
  private final AtomicInteger commands = new AtomicInteger();
  private final AtomicInteger inFlight = new AtomicInteger();
  private final AtomicInteger inFlightCommands = new AtomicInteger();
  private final LargeCommandThrottle large;
  private final AtomicInteger pumpRequests = new AtomicInteger();
  private final AtomicInteger pauses = new AtomicInteger();
  private final Queue<CompletableFuture<Void>> awaitingEmptyFlight = new ConcurrentLinkedQueue<>();

  public ProposalQueue(
      String group,
      ProposalSettings settings,
      ByteBudget budget,
      WorkingMemory memory,
      ClusterClock clock,
      EntrySink sink,
      BatchDelay delay) {
    this.group = group;
    this.settings = settings;
    this.budget = budget;
    this.clock = clock;
    this.sink = sink;
    this.delay = delay;
    turns = new FairQueue(delay::now);
    large = new LargeCommandThrottle(memory);
  }

  /** Proposes a command that takes no time to apply, see {@link RaftGroup#propose}. */
  public CompletableFuture<Committed> submit(Command command, Deadline deadline) {
    return submit(command, deadline, Duration.ZERO, CommandCosts.Estimate.NONE);
  }

  /** Proposes a command whose deadline is extended by {@code grace} once it is being applied. */
  public CompletableFuture<Committed> submit(
      Command command, Deadline deadline, Duration grace, CommandCosts.Estimate cost) {
    Proposal pending = new Proposal(command, deadline, grace, cost, turns.gathering.isOpen());
    if (commands.incrementAndGet() > settings.commandsMax()) {
      commands.decrementAndGet();
      return CompletableFuture.failedFuture(
          new OverloadedException(group + ": " + settings.commandsMax() + " commands are queued"));
    }
    if (!budget.tryAcquireLarge(pending.bytes())) {
      commands.decrementAndGet();
      return CompletableFuture.failedFuture(
          new OverloadedException("the node's proposal byte budget is exhausted"));
    }
    turns.gathering.count();
    turns.waitingBytes.addAndGet(pending.bytes());
    turns.waiting.add(pending);
    Optional<Reservation> reservation = turns.reservation;
    if (reservation.isPresent()) {
      reservation.get().offer(command, pending, turns.waiting);
    }
    pump();
    return pending.future;
  }

  /**
   * Appends a no-op entry at once, whatever is in flight. Nobody learns its outcome. It has no
   * stamp, since it may come before a new leader's time step.
   */
  public void nudge() {
    sink.append(
        EntryCodec.encode(0, List.of(ReadTime.TICK)),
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
    return turns.isBacklogged(inFlightBatches.stream().anyMatch(flying -> flying.applying));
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
    CompletableFuture<Void> empty = new CompletableFuture<>();
    pauses.incrementAndGet();
    awaitingEmptyFlight.add(empty);
    pump();
    return empty;
  }

  /** Takes one {@link #pause} back. */
  public void resume() {
    pauses.decrementAndGet();
    pump();
  }

  /** See {@link RaftGroup#gather}. */
  public RaftGroup.Gather gather() {
    return turns.gathering.begin(this::pump);
  }

  /** Until {@link #release}, sends only {@code purge}, which is submitted next. */
  void reserve(Command purge, boolean withCheap) {
    turns.reservation = Optional.of(new Reservation(purge, withCheap));
  }

  void release() {
    turns.reservation = Optional.empty();
    pump();
  }

  /** A large entry is in this replica's log, and so needs its working memory no longer. */
  public void largeEntryWritten() {
    large.written();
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
    for (Batch flying : inFlightBatches) {
      flying.expire();
    }
    if (turns.gathering.isOpen()) {
      pump();
    }
  }

  /**
   * Removes commands at once, not when their turn comes: it never does while the entries in flight
   * are stuck, and the commands hold bytes of the whole node's budget.
   */
  private void refuse(Predicate<Proposal> which, Supplier<ReplicationException> failure) {
    List<Proposal> refused = new ArrayList<>();
    turns.waiting.removeIf(
        pending -> which.test(pending) && claim(pending) && refused.add(pending));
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
    while (pauses.get() == 0 && !large.awaitsMemory() && inFlight.get() < entriesInFlightMax()) {
      Optional<Reservation> reservation = turns.reservation;
      if (!(reservation.isPresent()
          ? launch(pack(reservation.get().waiting()), true)
          : sendTurn())) {
        break;
      }
    }
    // Only this thread sends, so that an empty flight stays empty while there is a pause.
    if (pauses.get() > 0 && inFlight.get() == 0) {
      announceEmptyFlight();
    }
  }

  private int entriesInFlightMax() {
    int most = settings.entriesInFlightMax();
    return delay.overlaps() && isApplyKeepingUp() ? most : Math.min(most, NEAR_ENTRIES_IN_FLIGHT);
  }

  /** Whether a command that is sent now would wait for less than a turn once it is committed. */
  private boolean isApplyKeepingUp() {
    long nanos = 0;
    for (Batch flying : inFlightBatches) {
      nanos += flying.expectedNanos;
    }
    return nanos < delay.distanceNanos() + FairQueue.TURN_NANOS;
  }

  /** Returns whether another entry may follow now. */
  private boolean sendTurn() {
    Proposal oldest = turns.waiting.peek();
    boolean idle = inFlight.get() == 0;
    if (turns.gathering.holds(delay::now) || oldest == null || !worthAnEntry(oldest, idle)) {
      return false;
    }
    boolean held = large.waits(oldest.bytes());
    FairQueue.Turn turn = turns.next(oldest, held, idle);
    return launch(pack(turn.commands()), turn.overtakes()) || !held;
  }

  /** Returns whether there was anything to send. */
  private boolean launch(List<Proposal> batch, boolean overtakes) {
    if (batch.isEmpty()) {
      return false;
    }
    inFlight.incrementAndGet();
    inFlightCommands.addAndGet(batch.size());
    Batch flying = new Batch(batch, overtakes);
    large.proposed(flying.firstBytes());
    inFlightBatches.add(flying);
    if (batch.get(0).command.payload().length() > BYTES_PER_ENTRY) {
      large.withMemory(flying, flying.firstBytes(), () -> send(flying), this::pump);
    } else {
      send(flying);
    }
    return true;
  }

  private void announceEmptyFlight() {
    CompletableFuture<Void> waiter;
    while ((waiter = awaitingEmptyFlight.poll()) != null) {
      waiter.complete(null);
    }
  }

  /** Nothing may be thrown: the queue would never send again. */
  private void send(Batch flying) {
    Bytes entry;
    try {
      entry = EntryCodec.encode(clock.stamp(), flying.takeCommands());
    } catch (RuntimeException e) {
      flying.failed(new GroupUnavailableException(group + ": not proposed: " + e.getMessage()));
      return;
    }

    try {
      sink.append(entry, flying);
    } catch (RuntimeException e) {
      flying.failed(new OutcomeUnknownException(group + ": while proposing: " + e));
    }
  }

  /**
   * Whether to send an entry now. With none in flight, or if entries overlap, yes, after the batch
   * delay. Otherwise only if the queued commands fill an entry: they would go into the next one
   * anyway. An expensive command follows no entry in flight: nothing could go between them, and
   * apply might hold back that entry's replies until both are done.
   */
  private boolean worthAnEntry(Proposal oldest, boolean idle) {
    if (oldest.cost.nanos() >= FairQueue.TURN_NANOS) {
      return idle;
    }
    int wait = commands.get() - inFlightCommands.get();
    return wait >= settings.fullEntryCommands()
        || oldest.bytes() >= BYTES_PER_ENTRY / 4
        || turns.waitingBytes.get() >= BYTES_PER_ENTRY
        || ((idle || delay.overlaps()) && delay.complete(wait, this::pump));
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
    turns.waiting.remove(next);
    if (!claim(next)) {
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

  private boolean claim(Proposal pending) {
    boolean claimed = pending.claim();
    if (claimed) {
      turns.waitingBytes.addAndGet(-pending.bytes());
    }
    return claimed;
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

  /** An entry in flight. */
  private final class Batch implements EntrySink.Outcome {
    private final List<Proposal> batch;
    private final boolean overtakes;
    private final AtomicBoolean finished = new AtomicBoolean();
    private final long sentNanos = delay.now();
    private final long expectedNanos;
    private volatile boolean applying;

    Batch(List<Proposal> batch, boolean overtakes) {
      this.overtakes = overtakes;
      this.batch = batch;
      expectedNanos = batch.stream().mapToLong(pending -> pending.cost.nanos()).sum();
    }

    /** A large command is alone. */
    long firstBytes() {
      return batch.get(0).bytes();
    }

    List<Command> takeCommands() {
      List<Command> packed = new ArrayList<>(batch.size());
      for (Proposal pending : batch) {
        packed.add(pending.command);
        pending.command = null;
      }
      return packed;
    }

    @Override
    public ApplyProgress applying() {
      applying = true;
      large.applying(firstBytes(), delay.now() - sentNanos);
      return new ApplyTimer(batch, delay::now);
    }

    @Override
    public void applied(List<Bytes> results, long index) {
      if (results.size() != batch.size()) {
        failed(new OutcomeUnknownException(group + ": entry " + index + " gave no results here"));
        return;
      }
      if (!overtakes) {
        turns.oldestApplied(sentNanos);
      }
      delay.logLag().applied(index, delay.now());
      if (finish()) {
        for (int i = 0; i < batch.size(); i++) {
          if (results.get(i).equals(Committed.MOVED)) {
            batch.get(i).future.completeExceptionally(new SlotsMovedException(group));
          } else {
            batch.get(i).future.complete(new Committed(results.get(i), index));
          }
        }
      }
    }

    @Override
    public void failed(ReplicationException failure) {
      if (finish()) {
        for (Proposal pending : batch) {
          pending.future.completeExceptionally(failure);
        }
      }
    }

    void expire() {
      for (Proposal pending : batch) {
        long graceNanos = applying ? pending.grace.toNanos() : 0;
        if (pending.deadline.remainingNanos() <= -graceNanos && !pending.future.isDone()) {
          pending.future.completeExceptionally(
              new OutcomeUnknownException(group + ": proposed, not applied before the deadline"));
        }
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
      for (Proposal pending : batch) {
        settle(pending);
      }
      inFlightBatches.remove(this);
      int waits = commands.get() - inFlightCommands.addAndGet(-batch.size());
      delay.replied(sentNanos, batch.size(), waits);
      large.replied(firstBytes(), delay.now() - sentNanos);
      inFlight.decrementAndGet();
      large.ended(this);
      pump();
      return true;
    }
  }
}
