package io.raftwood.raft.apply;

import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.StorageView;

/** The transitions of a group's {@link Ownership} under kernel commands. Pure functions. */
record OwnershipChanges(MachineTable machines) {
  boolean isSettled(StorageView view) {
    return machines.all().allMatch(machine -> machine.isSettled(view));
  }

  Ownership prepared(StorageView view, Ownership now, KernelCommand.PrepareSplit command) {
    return command.epoch() == now.epoch() && (now.isPreparing() || isSettled(view))
        ? new Ownership(
            command.slots(),
            command.rule(),
            now.epoch(),
            now.revision(),
            command.cut(),
            now.hasSplit())
        : now;
  }

  boolean allows(StorageView view, Ownership now, KernelCommand.Split command) {
    return command.cut() == now.cut()
        && command.rule().equals(now.rule())
        && command.epoch() > now.epoch()
        && isSettled(view);
  }

  static Ownership adopted(Ownership now, KernelCommand.AdoptRule command) {
    return command.epoch() > now.epoch()
        ? new Ownership(
            command.slots(),
            command.rule(),
            command.epoch(),
            now.revision(),
            Ownership.NO_CUT,
            now.hasSplit(),
            command.next())
        : now;
  }

  static Ownership ofParent(Ownership now, KernelCommand.Split command, long revision) {
    return half(new SlotRange(now.slots().from(), command.cut()), command, revision);
  }

  static Ownership ofChild(Ownership now, KernelCommand.Split command, long revision) {
    return half(new SlotRange(command.cut(), now.slots().to()), command, revision);
  }

  private static Ownership half(SlotRange slots, KernelCommand.Split command, long revision) {
    return new Ownership(slots, command.rule(), command.epoch(), revision, Ownership.NO_CUT, true);
  }
}
