package io.raftwood.raft.transaction;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Command;
import io.raftwood.raft.Query;
import java.util.List;
import java.util.stream.Stream;

/**
 * A transaction: commands and queries of one group, executed atomically at one log position: {@code
 * then} if all conditions hold there, else {@code otherwise}. If one of the commands is refused,
 * nothing is changed.
 *
 * @param size its size class
 * @param conditions none of them = {@code then}
 * @param then in execution order
 * @param otherwise in execution order
 * @param workMax the work limit of a large one; 0 = that of the feature level
 */
public record Transaction(
    Size size, List<Condition> conditions, List<Step> then, List<Step> otherwise, long workMax) {

  /** Most conditions and steps of a small transaction, together. */
  public static final int PARTS_MAX = 512;

  /** Most conditions and steps of a large transaction, together. */
  public static final int LARGE_PARTS_MAX = 100_000;

  /** The highest work limit: hours of work. */
  public static final long WORK_MAX = 1L << 40;

  /** Most result bytes of a small transaction: they are replicated, and may be stored. */
  public static final int RESULTS_BYTES_MAX = 1 << 20;

  /** Most result bytes of a large transaction that writes. */
  public static final int LARGE_RESULTS_BYTES_MAX = 8 << 20;

  /** Most result bytes of a large read-only transaction: enough for the largest value. */
  static final int READ_BYTES_MAX = 33 << 20;

  /** The size class of a transaction. */
  public enum Size {
    /** A transaction whose result may be stored under an idempotency key. */
    SMALL(PARTS_MAX),
    /**
     * A transaction with no idempotency key other than a {@link io.raftwood.raft.RetryKey}. If
     * read-only, it can be sent as a query. It is also undone if it exceeds the read or write
     * budget.
     */
    LARGE(LARGE_PARTS_MAX);

    private final int partsMax;

    Size(int partsMax) {
      this.partsMax = partsMax;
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
    if (workMax < 0 || workMax > (size == Size.LARGE ? WORK_MAX : 0)) {
      throw new IllegalArgumentException("a work limit of " + workMax);
    }
  }

  /** A small transaction. */
  public Transaction(List<Condition> conditions, List<Step> then, List<Step> otherwise) {
    this(Size.SMALL, conditions, then, otherwise, 0);
  }

  /** A large transaction that does nothing if a condition does not hold. */
  public static Transaction large(List<Condition> conditions, List<Step> steps) {
    return new Transaction(Size.LARGE, conditions, steps, List.of(), 0);
  }

  /** With a work limit of its own. */
  public Transaction withWorkMax(long limit) {
    return limit == workMax ? this : new Transaction(size, conditions, then, otherwise, limit);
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
   * result is not remembered: a read-only client could fill the disks with it.
   */
  public boolean writes() {
    return writes(then) || writes(otherwise);
  }

  private static boolean writes(List<Step> branch) {
    for (Step step : branch) {
      if (step.writes()) {
        return true;
      }
    }
    return false;
  }

  private Stream<Step> steps() {
    return Stream.concat(then.stream(), otherwise.stream());
  }

  /**
   * A condition on one record.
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
