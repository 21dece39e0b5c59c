package io.raftwood.raft.apply;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.PendingChanges;
import io.raftwood.level.Feature;
import io.raftwood.level.LevelLimits;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.TransactionMemory;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.EntryBudget;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.raft.machine.QueryClock;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.machine.TransactionalMachine;
import io.raftwood.raft.transaction.RecordState;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transaction.Condition;
import io.raftwood.raft.transaction.Transaction.Step;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One transaction being applied. It works on changes of its own, which reach the entry's batch only
 * when all of it is done: the batch holds other commands, too, and cannot be thrown away.
 */
final class TransactionRun {
  /** What a step and its result take on the heap beside their bytes. */
  private static final int STEP_BYTES = 128;

  private final MachineTable machines;
  private final StorageBatch batch;
  private final OverlayBatch changes;
  private final PendingChanges reported;
  private final long clockMillis;
  private final int level;
  private final LevelLimits limits;
  private final EntryBudget budget;
  private final Ownership ownership;
  private long revision;
  private QueryClock queryClock;

  /** {@link #changes} as the state machines see it, possibly metered. */
  private StorageBatch seen;

  /**
   * Begins with the state that {@code start} shows; its revision is the one before.
   *
   * @param reported is told what the steps change; whoever runs the transaction forgets it if it is
   *     not done
   */
  TransactionRun(MachineTable machines, ApplyContext start, PendingChanges reported) {
    this.machines = machines;
    this.batch = start.batch();
    this.limits = LevelLimits.of(start.level());
    this.changes =
        limits.chargesOnce() ? OverlayBatch.keepingLargeRows(batch) : new OverlayBatch(batch);
    this.seen = changes;
    this.reported = reported;
    this.clockMillis = start.clockMillis();
    this.level = start.level();
    this.budget = start.budget();
    this.ownership = start.ownership();
    this.revision = start.revision();
    this.queryClock = QueryClock.ofEntry(clockMillis);
  }

  /** Sets the clock for expiry checks, for a transaction that is not in the log. */
  void readsBy(QueryClock clock) {
    queryClock = clock;
  }

  /**
   * Executes the transaction.
   *
   * @param bytesMax the space left for its results; it needs at most {@link
   *     Transaction#resultsBytesMax}
   */
  TransactionResult run(Transaction transaction, int bytesMax) {
    if (transaction.size() != Transaction.Size.LARGE) {
      return runSmall(transaction, bytesMax);
    }
    if (!budget.hasWorkLeft()) {
      return new TransactionResult.Crowded();
    }
    WorkAccount account = account(transaction);
    seen = MeteredBatch.ofTransaction(changes, account, level);
    long left = 0;
    if (limits.limitsMemory()) {
      budget.suspend();
    }
    try {
      TransactionResult result =
          execute(transaction, firstUnmet(transaction.conditions()), bytesMax);
      boolean counts = limits.limitsMemory() && result instanceof TransactionResult.Done;
      left = counts ? changes.usage().heapBytes() : 0;
      return result;
    } catch (WorkAccount.ExceededException e) {
      return limits.limitsMemory()
          ? new TransactionResult.Exceeded(e.isOfMemory())
          : new TransactionResult.TooLong();
    } finally {
      budget.resume(left);
      budget.takeWork(account);
    }
  }

  /** Meters only the conditions, which can read large values; result sizes bound the steps. */
  private TransactionResult runSmall(Transaction transaction, int bytesMax) {
    if (Feature.METERED_WORK.isEnabledAt(level)) {
      seen = MeteredBatch.ofCommand(changes, WorkAccount.of(WorkAccount.COMMAND_MAX));
    }
    int unmet;
    try {
      unmet = firstUnmet(transaction.conditions());
    } catch (WorkAccount.ExceededException e) {
      return new TransactionResult.TooLong();
    }
    seen = changes;
    return execute(transaction, unmet, bytesMax);
  }

  private WorkAccount account(Transaction transaction) {
    boolean carried = transaction.workMax() > 0 && limits.limitsMemory();
    long work = carried ? transaction.workMax() : limits.transactionWork();
    TransactionMemory memory =
        new TransactionMemory(limits.transactionMemory(), budget::isOverdrawn);
    if (!transaction.writes()) {
      return WorkAccount.of(Math.max(work, WorkAccount.READ_TRANSACTION_MAX), memory);
    }
    return Feature.METERED_WORK.isEnabledAt(level)
        ? WorkAccount.of(work, memory)
        : WorkAccount.legacy(work);
  }

  private TransactionResult execute(Transaction transaction, int unmet, int bytesMax) {
    boolean alone = budget.isWhole() && budget.isLeft();
    List<Step> steps = unmet == 0 ? transaction.then() : transaction.otherwise();
    List<Bytes> results = new ArrayList<>(steps.size());
    int most = Math.min(bytesMax, transaction.resultsBytesMax());
    long bytes = 0;
    MemoryMeter.use((long) STEP_BYTES * steps.size());
    for (Step step : steps) {
      long memory = MemoryMeter.mark();
      Bytes result = execute(step);
      MemoryMeter.reset(memory);
      MemoryMeter.useValue(result.length());
      if (step.writes() && machine(step.family()).isRefusal(step.payload(), result)) {
        return !alone && isCrowded(transaction, step, result)
            ? new TransactionResult.Crowded()
            : new TransactionResult.Refused(unmet, results.size() + 1, result);
      }
      if (isCrowded(transaction, step, result)) {
        return refused(!alone);
      }
      results.add(result);
      bytes += result.length();
      if (bytes > most) {
        return refused(most < transaction.resultsBytesMax());
      }
    }
    changes.moveTo(batch);
    return new TransactionResult.Done(unmet, results);
  }

  /** A small transaction of Redis has one command, whose own result says that it was crowded. */
  private boolean isCrowded(Transaction transaction, Step step, Bytes result) {
    return (transaction.size() == Transaction.Size.LARGE || step.family() != Family.REDIS.id())
        && step.writes()
        && machine(step.family()).isCrowded(result);
  }

  /** Crowded, and so retryable, if other commands used up the budget; else too large. */
  private static TransactionResult refused(boolean forOthers) {
    return forOthers ? new TransactionResult.Crowded() : new TransactionResult.TooLong();
  }

  /** The first condition that does not hold, counted from 1; 0 if all do. */
  private int firstUnmet(List<Condition> conditions) {
    for (int i = 0; i < conditions.size(); i++) {
      Condition condition = conditions.get(i);
      TransactionalMachine machine = machine(condition.query().family());
      Optional<RecordState> found = machine.find(view(), condition.query().payload());
      if (condition.expected().isMetBy(found) != condition.holds()) {
        return i + 1;
      }
    }
    return 0;
  }

  private Bytes execute(Step step) {
    TransactionalMachine machine = machine(step.family());
    if (seen instanceof MeteredBatch metered) {
      metered.account().memory().beginStep();
    }
    if (!step.writes()) {
      return machine.queryWithin(view(), step.payload());
    }
    return machine.applyWithin(nextRevision(), step.payload(), this::nextRevision);
  }

  /** Each command has a revision of its own, as if it had come alone. */
  private ApplyContext nextRevision() {
    revision++;
    reported.begin(revision, clockMillis);
    return new ApplyContext(seen, revision, clockMillis, level, reported, budget, ownership);
  }

  private QueryContext view() {
    return new QueryContext(seen, queryClock, level, ownership);
  }

  private TransactionalMachine machine(int family) {
    return machines
        .find(family)
        .filter(TransactionalMachine.class::isInstance)
        .map(TransactionalMachine.class::cast)
        .orElseThrow(
            () -> new CorruptEntryException("family " + family + " has no place in a transaction"));
  }

  /** The group's revision now, if the transaction was done. */
  long revision() {
    return revision;
  }
}
