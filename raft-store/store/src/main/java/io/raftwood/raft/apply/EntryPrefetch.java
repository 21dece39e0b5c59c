package io.raftwood.raft.apply;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Prefetch;
import io.raftwood.raft.machine.TransactionalMachine;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import java.util.List;
import java.util.stream.Stream;

/** The prefetches of an entry's commands, with those in bundles and transactions. */
record EntryPrefetch(MachineTable machines, List<Command> commands) implements Prefetch {
  /** A longer command is not decoded a second time: its values cost more than its lookups. */
  private static final int COMMAND_BYTES_MAX = 4 << 20;

  /** As a part of a bundle, as a step, and as arguments. */
  private static final int DECODED_COPIES = 3;

  @Override
  public Stream<Prefetch> run(ApplyContext scratch) {
    return commands.stream()
        .filter(command -> command.payload().length() <= COMMAND_BYTES_MAX)
        .map(this::reserving);
  }

  /** Runs when apply's thread draws the command, and so on the entry's meter. */
  private Prefetch reserving(Command command) {
    MemoryMeter.keep(DECODED_COPIES * MemoryMeter.footprint(command.payload().length()));
    return ofCommand(command.family(), command.payload());
  }

  private Prefetch ofCommand(int family, Bytes payload) {
    return scratch -> {
      if (family == Family.BUNDLE.id()) {
        return BundleCodec.commands(payload).stream()
            .map(part -> ofCommand(part.family(), part.payload()));
      }
      return family == Family.TRANSACTION.id()
          ? parts(TransactionCodec.decode(payload))
          : machines.find(family).orElseThrow().prefetch(payload).run(scratch);
    };
  }

  private Stream<Prefetch> parts(Transaction transaction) {
    return Stream.concat(
        transaction.conditions().stream()
            .map(Transaction.Condition::query)
            .map(query -> ofQuery(query.family(), query.payload())),
        Stream.concat(transaction.then().stream(), transaction.otherwise().stream())
            .map(step ->
                step.writes()
                    ? ofCommand(step.family(), step.payload())
                    : ofQuery(step.family(), step.payload())));
  }

  private Prefetch ofQuery(int family, Bytes payload) {
    return scratch ->
        ((TransactionalMachine) machines.find(family).orElseThrow())
            .prefetchOfQuery(payload)
            .run(scratch);
  }
}
