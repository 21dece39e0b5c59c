package io.raftwood.raft.queue;

import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.entry.KernelCommand;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** A command that is queued or in flight. */
final class Proposal {
  /** Accounted for each command beside its payload. */
  private static final int COMMAND_OVERHEAD_BYTES = 64;

  final Deadline deadline;
  final Duration grace;
  final CommandCosts.Estimate cost;

  /** Whether it never passes another such command. */
  final boolean ordered;

  private final long bytes;
  private final int slotEpoch;
  private final boolean alone;
  private final boolean mayOvertake;

  /** Null once it is in its entry: a large one would stay in memory until it is applied. */
  Command command;

  final CompletableFuture<Committed> future = new CompletableFuture<>();
  private final AtomicBoolean claimed = new AtomicBoolean();

  Proposal(
      Command command,
      Deadline deadline,
      Duration grace,
      CommandCosts.Estimate cost,
      boolean gathered) {
    ordered = gathered || cost.ordered;
    this.cost = cost;
    this.command = command;
    this.deadline = deadline;
    this.grace = grace;
    bytes = (long) command.payload().length() + COMMAND_OVERHEAD_BYTES;
    slotEpoch = command.slotEpoch();
    alone = command.family() == 0;
    mayOvertake = !alone || command.equals(KernelCommand.Raise.NOTHING);
  }

  /** Gives the caller the sole right to pack or refuse the command, and to release its budget. */
  boolean claim() {
    return claimed.compareAndSet(false, true);
  }

  boolean isClaimed() {
    return claimed.get();
  }

  /** The kernel's own commands (barriers) never share an entry. */
  boolean alone() {
    return alone;
  }

  /** Whether it fits into an entry of {@code packed} bytes that begins with {@code first}. */
  boolean mayJoin(Proposal first, long packed) {
    return !alone()
        && packed + bytes() <= ProposalSettings.ENTRY_BYTES
        && slotEpoch == first.slotEpoch;
  }

  /** Of the kernel's commands only the one that reads wait for. */
  boolean mayOvertake() {
    return mayOvertake;
  }

  long bytes() {
    return bytes;
  }
}
