package io.raftwood.raft.queue;

import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.RaftGroup;
import java.util.function.IntSupplier;

/**
 * Decides when a group's next log entry leaves. Thread-safe, but only the thread that packs entries
 * asks whether it {@link #holdsBack}.
 */
final class EntryTiming {
  /** One entry is synced while the other travels. */
  private static final int NEAR_ENTRIES_IN_FLIGHT = 2;

  private final ProposalSettings settings;
  private final BatchDelay delay;
  private final WaitingCommands waiting;
  private final EntriesInFlight flight;
  private final LargeCommandThrottle large;
  private final IntSupplier commands;
  private final Runnable retry;
  private final Gathering gathering = new Gathering();
  private final SlowSyncBrake brake;

  /**
   * The timing of one queue.
   *
   * @param commands counts those that wait or are in flight
   * @param retry runs when a delay or a gathering has ended
   */
  EntryTiming(
      ProposalSettings settings,
      BatchDelay delay,
      WaitingCommands waiting,
      EntriesInFlight flight,
      LargeCommandThrottle large,
      IntSupplier commands,
      Runnable retry) {
    this.settings = settings;
    this.delay = delay;
    this.waiting = waiting;
    this.flight = flight;
    this.large = large;
    this.commands = commands;
    this.retry = retry;
    brake = new SlowSyncBrake(delay.now());
  }

  /**
   * Whether the next entry must wait. The order of the reasons matters: gathering and the batch
   * delay learn from being asked.
   *
   * @param reserved whether it is a purge's, which waits for no other commands
   * @param oldest null if no command waits
   * @param idle whether no entry is in flight
   */
  boolean holdsBack(boolean reserved, Proposal oldest, boolean idle) {
    if (flight.isPaused() || large.awaitsMemory() || flight.entries() >= entriesInFlightMax()) {
      return true;
    }
    if (reserved) {
      return false;
    }
    if (gathering.holds(delay::now) || oldest == null) {
      return true;
    }
    // An expensive command follows no entry in flight: nothing could go between them, and apply
    // might hold back that entry's replies until both are done.
    if (oldest.cost.nanos() >= FairQueue.TURN_NANOS) {
      return !idle;
    }
    int count = waitingCount();
    if (fillAnEntry(count, oldest)) {
      return false;
    }
    // Between near nodes, the commands gain by sharing the entry after the one in flight.
    if (!idle && !delay.overlaps()) {
      return true;
    }
    return delay.holdsUntil(brake.pauseEndsNanos(), retry) || !delay.complete(count, retry);
  }

  private int entriesInFlightMax() {
    int most = settings.entriesInFlightMax();
    return delay.overlaps() && isApplyKeepingUp() ? most : Math.min(most, NEAR_ENTRIES_IN_FLIGHT);
  }

  /** Whether a command that is sent now would wait for less than a turn once it is committed. */
  private boolean isApplyKeepingUp() {
    return flight.expectedNanos() < delay.distanceNanos() + FairQueue.TURN_NANOS;
  }

  private int waitingCount() {
    return commands.getAsInt() - flight.commands();
  }

  private boolean fillAnEntry(int count, Proposal oldest) {
    return count >= settings.fullEntryCommands()
        || oldest.bytes() >= ProposalSettings.ENTRY_BYTES / 4
        || waiting.bytes() >= ProposalSettings.ENTRY_BYTES;
  }

  /** The clock by which entries are timed. */
  long now() {
    return delay.now();
  }

  /** See {@link RaftGroup#gather}. */
  RaftGroup.Gather gather() {
    return gathering.begin(retry);
  }

  boolean isGathering() {
    return gathering.isOpen();
  }

  /** A command is about to be queued. */
  void queued() {
    gathering.count();
  }

  /** The entries up to {@code index} are on this replica's disk. */
  void written(long index) {
    brake.written(index);
  }

  /** The entry at {@code index} has been applied. */
  void applied(long index) {
    brake.applied(index, delay.now());
  }

  /** {@code batch} has its outcome, and was removed from the flight. */
  void replied(Batch batch) {
    delay.replied(batch.sentNanos(), batch.size(), waitingCount());
  }
}
