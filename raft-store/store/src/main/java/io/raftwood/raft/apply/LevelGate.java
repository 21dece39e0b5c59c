package io.raftwood.raft.apply;

import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Admission control by feature level: refuses commands and queries that some node may be unable to
 * decode. Immutable.
 */
public final class LevelGate {
  private final String whose;
  private final MachineTable machines;

  /**
   * A gate of a group, or of the cluster.
   *
   * @param whose level is asked for; for the message
   * @param machines know the levels of their commands and queries
   */
  public LevelGate(String whose, List<Machine> machines) {
    this.whose = whose;
    this.machines = new MachineTable(machines);
  }

  /** Why {@code command} must not be proposed or sent at {@code level}, if so. */
  public Optional<LevelTooLowException> refusal(Command command, int level) {
    // The newest level accepts everything that this build can encode.
    return level >= FeatureLevel.NEWEST ? Optional.empty() : refusal(needed(command), level);
  }

  /** Why {@code query} must not be sent at {@code level}, if so. */
  public Optional<LevelTooLowException> refusal(Query query, int level) {
    return level >= FeatureLevel.NEWEST ? Optional.empty() : refusal(needed(query), level);
  }

  private Optional<LevelTooLowException> refusal(int needed, int level) {
    return needed <= level
        ? Optional.empty()
        : Optional.of(
            new LevelTooLowException(
                "needs feature level %d, %s has %d; 'raftwood admin level' says what is missing"
                    .formatted(needed, whose, level)));
  }

  private int needed(Command command) {
    if (command.family() == Family.TRANSACTION.id()) {
      return needed(TransactionCodec.decode(command.payload()));
    }
    if (command.family() == Family.BUNDLE.id()) {
      return highest(BundleCodec.commands(command.payload()).stream().mapToInt(this::needed));
    }
    return machines
        .find(command.family())
        .map(machine -> machine.commandLevel(command.payload()))
        .orElse(FeatureLevel.FIRST);
  }

  private int needed(Transaction transaction) {
    IntStream commands = transaction.commands().mapToInt(this::needed);
    IntStream queries = transaction.queries().mapToInt(this::needed);
    boolean byRevision =
        transaction.conditions().stream().anyMatch(one -> one.expected().revision().isPresent());
    return Math.max(
        byRevision ? Feature.REVISION_GUARDS.level() : FeatureLevel.FIRST,
        highest(IntStream.concat(commands, queries)));
  }

  private int needed(Query query) {
    if (query.family() == Family.TRANSACTION.id()) {
      return needed(TransactionCodec.decode(query.payload()));
    }
    if (query.family() == Family.BUNDLE.id()) {
      return highest(BundleCodec.queries(query.payload()).stream().mapToInt(this::needed));
    }
    return machines
        .find(query.family())
        .map(machine -> machine.queryLevel(query.payload()))
        .orElse(FeatureLevel.FIRST);
  }

  private static int highest(IntStream levels) {
    return levels.max().orElse(FeatureLevel.FIRST);
  }
}
