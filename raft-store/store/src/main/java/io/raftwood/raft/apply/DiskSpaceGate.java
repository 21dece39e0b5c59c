package io.raftwood.raft.apply;

import io.raftwood.raft.Command;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.Family;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.transaction.TransactionCodec;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Admission control by disk space: refuses commands before they enter the log. Thread-safe, never
 * blocks.
 */
public final class DiskSpaceGate {
  private final String group;
  private final MachineTable machines;
  private final Supplier<DiskSpace> space;
  private final LongAdder refused = new LongAdder();

  /**
   * A gate of {@code group}.
   *
   * @param machines know which commands add data
   * @param space of the group now; cheap
   */
  public DiskSpaceGate(String group, List<Machine> machines, Supplier<DiskSpace> space) {
    this.group = group;
    this.machines = new MachineTable(machines);
    this.space = space;
  }

  /** Why {@code command} must not be proposed now, if so. */
  public Optional<DiskFullException> refusal(Command command) {
    DiskSpace now = space.get();
    if (!now.atMost(DiskSpace.FULL) || passes(command, now)) {
      return Optional.empty();
    }
    refused.increment();
    return Optional.of(
        new DiskFullException(
            group + ": the disks of its leader or of too many voters are " + now.token()));
  }

  /** Kernel commands add no data; a bundle passes if all its commands do. */
  private boolean passes(Command command, DiskSpace now) {
    if (command.family() == Family.TRANSACTION.id()) {
      return now == DiskSpace.FULL && removes(command);
    }
    if (command.family() == Family.BUNDLE.id()) {
      return BundleCodec.commands(command.payload()).stream().allMatch(one -> passes(one, now));
    }
    return command.family() == Family.KERNEL.id()
        || now == DiskSpace.FULL
            && machines
                .find(command.family())
                .filter(machine -> !machine.adds(command.payload()))
                .isPresent();
  }

  /** Whether the transaction only removes data, whichever branch it takes. */
  private boolean removes(Command command) {
    return TransactionCodec.decode(command.payload())
        .commands()
        .allMatch(one -> passes(one, DiskSpace.FULL));
  }

  public long refused() {
    return refused.sum();
  }

  public DiskSpace space() {
    return space.get();
  }
}
