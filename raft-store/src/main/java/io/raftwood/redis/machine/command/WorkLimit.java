package io.raftwood.redis.machine.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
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

  private final boolean brief;
  private final EntryBudget budget;
  private final WorkAccount account;
  private RedisReply.Error tooLong = LimitErrors.OBJECT_REPLY;
  private long looksLeft;
  private long bytesLeft;

  private WorkLimit(boolean brief, EntryBudget budget, StorageView view) {
    this.account = ((MeteredView) view).account();
    this.brief = brief;
    this.budget = budget;
    this.looksLeft = brief ? SHORT_LOOKS : RedisLimits.LOOKS_MAX;
    this.bytesLeft = brief ? SHORT_BYTES : BYTES;
  }

  /** The full limit of a query. */
  public static WorkLimit whole(QueryContext context) {
    return new WorkLimit(false, new EntryBudget(), context.view());
  }

  /**
   * The limit of a write, which also charges the budget of its log entry: a small command can move
   * many elements, and an entry holds hundreds of commands.
   */
  public static WorkLimit of(ApplyContext context) {
    return new WorkLimit(false, context.budget(), context.batch());
  }

  /** The small limit for I/O threads; exceeding it gives {@link RedisErrors#LONG}. */
  public static WorkLimit brief(QueryContext context) {
    return new WorkLimit(true, new EntryBudget(), context.view());
  }

  /** Sets the error for exceeding the size limit. */
  public WorkLimit refusing(RedisReply.Error error) {
    tooLong = error;
    return this;
  }

  /** See {@link WorkAccount#isLegacy}. */
  public boolean isLegacy() {
    return account.isLegacy();
  }

  /** Whether {@code name} matches; the steps are charged to the call. */
  public boolean matches(GlobPattern pattern, Bytes name) {
    return pattern.matches(name, account::steps);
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
    bytesLeft -= value.length() + RedisLimits.REPLY_OVERHEAD;
    if (bytesLeft < 0) {
      throw new RefusedException(brief ? RedisErrors.LONG : tooLong);
    }
  }
}
