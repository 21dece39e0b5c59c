package io.raftwood.redis.machine.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.level.LevelLimits;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.EntryBudget;
import io.raftwood.raft.machine.MeteredView;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.storage.StorageView;

/**
 * The limit on the elements that one call examines and returns. Their bytes are charged to its
 * {@link WorkAccount} by the view. For one call.
 */
public final class WorkLimit {
  private static final int SHORT_LOOKS = 1000;
  private static final int SHORT_BYTES = 1 << 20;

  /** Fits the largest field with its value, so that whatever is stored can be read. */
  private static final int BYTES =
      RedisLimits.REPLY_BYTES_MAX + KvLimits.ELEMENT_BYTES_MAX + 2 * RedisLimits.REPLY_OVERHEAD;

  /** The bytes charged to a log entry's budget per examined element and per taken element. */
  private static final int LOOK_COST = 16;

  private static final int ELEMENT_COST = 320;

  /** Enough for a million UUIDs. */
  private static final int LONG_BYTES = 40 << 20;

  private static final int LONG_ELEMENTS = 1_000_000;

  /** The memory of an element that is written: two rows, each with a copy at the commit. */
  private static final int WRITTEN_OVERHEAD = 420;

  private static final int WRITTEN_COPIES = 5;

  private final boolean brief;
  private final EntryBudget budget;
  private final WorkAccount account;
  private final LevelLimits limits;
  private final int level;
  private RedisReply.Error tooLong = LimitErrors.OBJECT_REPLY;
  private long looksLeft;
  private long bytesLeft = BYTES;
  private int overhead = RedisLimits.REPLY_OVERHEAD;
  private long elementsLeft = Long.MAX_VALUE;

  /** What the elements may take on the heap once they are written. */
  private long memoryLeft = Long.MAX_VALUE;

  private WorkLimit(boolean brief, EntryBudget budget, StorageView view, int level) {
    this.account = ((MeteredView) view).account();
    this.brief = brief;
    this.budget = budget;
    this.limits = LevelLimits.of(level);
    this.level = level;
    this.looksLeft = brief ? SHORT_LOOKS : limits.elementsRead();
  }

  /** The full limit of a query. */
  public static WorkLimit whole(QueryContext context) {
    WorkLimit limit = new WorkLimit(false, new EntryBudget(), context.view(), context.level());
    if (limit.limits.limitsMemory()) {
      limit.elementsLeft = LONG_ELEMENTS;
      limit.bytesLeft = LONG_BYTES;
      limit.overhead = 0;
    }
    return limit;
  }

  /**
   * The limit of a write, which also charges the budget of its log entry: a small command can move
   * many elements, and an entry holds hundreds of commands.
   */
  public static WorkLimit of(ApplyContext context) {
    WorkLimit limit = new WorkLimit(false, context.budget(), context.batch(), context.level());
    if (limit.limits.limitsMemory()) {
      limit.memoryLeft = limit.limits.transactionMemory();
      limit.overhead = 0;
      limit.tooLong = RedisErrors.ELEMENTS_WRITTEN;
    }
    return limit;
  }

  /** The small limit for I/O threads; exceeding it gives {@link RedisErrors#LONG}. */
  public static WorkLimit brief(QueryContext context) {
    WorkLimit limit = new WorkLimit(true, new EntryBudget(), context.view(), context.level());
    limit.bytesLeft = SHORT_BYTES;
    return limit;
  }

  /** Sets the error for exceeding the size limit. */
  public WorkLimit refusing(RedisReply.Error error) {
    tooLong = error;
    return this;
  }

  /** Whether a command may move, copy, store or remove {@code count} elements. */
  public boolean mayWrite(long count) {
    return count <= limits.elementsWritten();
  }

  /** How many bytes {@code count} more elements may have together, where memory is limited. */
  public long bytesLeftFor(long count) {
    return Math.min(bytesLeft, (memoryLeft - count * WRITTEN_OVERHEAD) / WRITTEN_COPIES);
  }

  /** See {@link WorkAccount#isLegacy}. */
  public boolean isLegacy() {
    return account.isLegacy();
  }

  /** The feature level, on which prices depend. */
  public int level() {
    return level;
  }

  /** Whether {@code name} matches; the steps are charged to the call. */
  public boolean matches(GlobPattern pattern, Bytes name) {
    return pattern.matches(name, account::steps);
  }

  /** Gives up at once where an I/O thread may not examine {@code count} elements. */
  public void expect(long count) {
    account.expectRows(count);
    if (brief && count > looksLeft) {
      throw new RefusedException(RedisErrors.LONG);
    }
  }

  /** Charges for examining one element. */
  public void look() {
    budget.take(LOOK_COST);
    if (--looksLeft < 0) {
      throw new RefusedException(brief ? RedisErrors.LONG : LimitErrors.ELEMENTS_READ);
    }
  }

  /** Charges for {@code value}, and returns it as a bulk reply. */
  public RedisReply reply(Bytes value) {
    take(value);
    return new RedisReply.Bulk(value);
  }

  /** Charges for keeping {@code value} in memory. */
  public void take(Bytes value) {
    budget.take(ELEMENT_COST + value.length());
    // A reply can repeat one row many times.
    MemoryMeter.use((long) value.length() + RedisLimits.REPLY_OVERHEAD);
    account.memory().holdForCall((long) value.length() + RedisLimits.REPLY_OVERHEAD);
    bytesLeft -= value.length() + overhead;
    memoryLeft -= (long) WRITTEN_COPIES * value.length() + WRITTEN_OVERHEAD;
    if (bytesLeft < 0 || memoryLeft < 0 || --elementsLeft < 0) {
      throw new RefusedException(brief ? RedisErrors.LONG : tooLong);
    }
  }
}
