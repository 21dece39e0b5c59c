package io.raftwood.raft.transaction;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Query;
import java.util.List;
import java.util.stream.Stream;

/**
 * Commands and queries of one group that are carried out as one, at one place in the log: {@code
 * then} if all conditions hold there, else {@code otherwise}. If one of the commands is refused,
 * nothing is changed.
 *
 * @param size how much there may be of it
 * @param conditions none of them = {@code then}
 * @param then in the order in which they are carried out
 * @param otherwise in the order in which they are carried out
 */
public record Transaction(
    Size size, List<Condition> conditions, List<Step> then, List<Step> otherwise) {
  /** The family of transactions; no machine has it. */
  public static final int FAMILY = 254;

  /** The {@link FeatureLevel} of groups that have small transactions. */
  public static final int LEVEL = FeatureLevel.TRANSACTIONS;

  /** Most conditions and steps of a small one, together. */
  public static final int PARTS_MAX = 512;

  /** The {@link FeatureLevel} of groups that have large ones, too. */
  private static final int LARGE_LEVEL = FeatureLevel.REDIS_OBJECTS;

  /** Most conditions and steps of a large one, together. */
  public static final int LARGE_PARTS_MAX = 100_000;

  /** Most bytes of all results of a small one: they are replicated, and may be remembered. */
  public static final int RESULTS_BYTES_MAX = 1 << 20;

  /** Most bytes of all results of a large one that writes. */
  public static final int LARGE_RESULTS_BYTES_MAX = 8 << 20;

  /** Most bytes of all results of what only reads: one of the longest value, or many others. */
  static final int READ_BYTES_MAX = 33 << 20;

  /** How much a transaction may have. */
  public enum Size {
    /** Its result may be remembered. */
    SMALL(LEVEL, PARTS_MAX),
    /**
     * It has no idempotency key but a {@link io.raftwood.raft.RetryKey}. If it only reads, it can
     * be asked as a query. It is undone, too, if it has the nodes read or write more at once than
     * they should.
     */
    LARGE(LARGE_LEVEL, LARGE_PARTS_MAX);

    private final int level;
    private final int partsMax;

    Size(int level, int partsMax) {
      this.level = level;
      this.partsMax = partsMax;
    }

    /** The lowest {@link FeatureLevel} of groups that have such transactions. */
    public int level() {
      return level;
    }

    /** Most conditions and steps, together. */
    int partsMax() {
      return partsMax;
    }
  }

  /**
   * Copies the lists.
   *
   * @throws IllegalArgumentException when there is nothing in them, or more than the size allows
   */
  public Transaction {
    conditions = List.copyOf(conditions);
    then = List.copyOf(then);
    otherwise = List.copyOf(otherwise);
    int parts = conditions.size() + then.size() + otherwise.size();
    if (parts < 1 || parts > size.partsMax()) {
      throw new IllegalArgumentException(parts + " parts, a transaction has 1.." + size.partsMax());
    }
  }

  /** A small one. */
  public Transaction(List<Condition> conditions, List<Step> then, List<Step> otherwise) {
    this(Size.SMALL, conditions, then, otherwise);
  }

  /** A large one that does nothing if a condition does not hold. */
  public static Transaction large(List<Condition> conditions, List<Step> steps) {
    return new Transaction(Size.LARGE, conditions, steps, List.of());
  }

  /** Most bytes of all results together. */
  public int resultsBytesMax() {
    if (size == Size.SMALL) {
      return RESULTS_BYTES_MAX;
    }
    return writes() ? LARGE_RESULTS_BYTES_MAX : READ_BYTES_MAX;
  }

  /** All commands, of both branches. */
  public Stream<Command> commands() {
    return steps().filter(Step::writes).map(step -> Command.of(step.family(), step.payload()));
  }

  /** All queries, of the conditions and of both branches. */
  public Stream<Query> queries() {
    return Stream.concat(
        conditions.stream().map(Condition::query),
        steps()
            .filter(step -> !step.writes())
            .map(step -> new Query(step.family(), step.payload())));
  }

  /**
   * Whether one of the branches has a command. If none has, nothing can happen twice, and its
   * result is not remembered: who may only read could fill the disks with it.
   */
  public boolean writes() {
    return steps().anyMatch(Step::writes);
  }

  private Stream<Step> steps() {
    return Stream.concat(then.stream(), otherwise.stream());
  }

  /**
   * A look at one record.
   *
   * @param holds whether the record is to be as expected, or is not to be so
   * @param query about the record
   */
  public record Condition(boolean holds, Query query, Expectation expected) {}

  /**
   * A command or a query.
   *
   * @param writes whether it is a command
   * @param family whose it is
   * @param payload encoded by the family's codec
   */
  public record Step(boolean writes, int family, Bytes payload) {}
}
