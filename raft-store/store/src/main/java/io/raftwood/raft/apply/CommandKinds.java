package io.raftwood.raft.apply;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.Command;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Sorts commands into kinds that probably take about as long to apply: by {@link Machine#kind} and
 * the magnitude of their size. Immutable.
 */
public final class CommandKinds {
  /** Below this, size says nothing about cost. */
  private static final int SMALL_BYTES = 127;

  private static final long ODD_MULTIPLIER = 0x9e3779b97f4a7c15L;

  private final MachineTable machines;

  public CommandKinds(List<Machine> machines) {
    this.machines = new MachineTable(machines);
  }

  /** A hash of the kind of {@code command}, which is no bundle; or {@link Command#ORDERED_KIND}. */
  public long of(Command command) {
    int bytes = command.payload().length();
    // Decoding would copy a large command, which has an entry to itself anyway.
    long operation = bytes > ProposalSettings.ENTRY_BYTES ? 0 : operation(command);
    int magnitude = (Integer.numberOfLeadingZeros(bytes | SMALL_BYTES) - 1) / 2;
    return operation == Command.ORDERED_KIND
        ? operation
        : mix(mix(operation, command.family()), magnitude);
  }

  private long operation(Command command) {
    try {
      return command.family() == Family.TRANSACTION.id()
          ? operations(TransactionCodec.decode(command.payload()))
          : operation(command.family(), command.payload());
    } catch (CorruptEntryException | MalformedBytesException e) {
      return 0; // Only a hint: what is wrong with the command shows when it is applied.
    }
  }

  private long operation(int family, Bytes payload) {
    int kind = machines.find(family).map(machine -> machine.kind(payload)).orElse(0);
    return kind == Command.ORDERED_KIND ? kind : mix(kind, family);
  }

  /** Order and repetition do not count: each run of a mixed pipeline would be a new kind. */
  private long operations(Transaction transaction) {
    Set<Long> seen = new HashSet<>();
    long sum = 0;
    for (List<Transaction.Step> branch : List.of(transaction.then(), transaction.otherwise())) {
      for (Transaction.Step step : branch) {
        long operation = operation(step.family(), step.payload());
        sum += seen.add(operation) ? operation : 0;
      }
    }
    return sum;
  }

  private static long mix(long hash, int more) {
    long mixed = (hash * ODD_MULTIPLIER + more) * ODD_MULTIPLIER;
    return mixed ^ (mixed >>> Integer.SIZE);
  }
}
