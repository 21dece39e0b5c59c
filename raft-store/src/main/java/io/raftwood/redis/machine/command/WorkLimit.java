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
 * How many elements one call looks at and answers; refuses it when that are too many. Their bytes
 * are charged to its {@link WorkAccount} by the view. For one call.
 */
public final class WorkLimit {
  private static final int SHORT_LOOKS = 1000;
  private static final int SHORT_BYTES = 1 << 20;

  /** The longest field with its value is never too much: what is stored can be read. */
  private static final int BYTES =
      RedisLimits.REPLY_BYTES_MAX + KvLimits.ELEMENT_BYTES_MAX + 2 * RedisLimits.REPLY_OVERHEAD;

  /**
   * What a look, and an element that is taken, count for in an entry of the log: as so many bytes.
   */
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

  /** As much as a call may take. */
  public static WorkLimit whole(QueryContext context) {
    return new WorkLimit(false, new EntryBudget(), context.view());
  }

  /**
   * The same for a command, which shares its entry's room with others: a short one can have as many
   * elements moved as a call can hold, and there are hundreds in an entry.
   */
  public static WorkLimit of(ApplyContext context) {
    return new WorkLimit(false, context.budget(), context.batch());
  }

  /** Short work; else the refusal is {@link RedisErrors#LONG}. */
  public static WorkLimit brief(QueryContext context) {
    return new WorkLimit(true, new EntryBudget(), context.view());
  }

  /** Has {@code error} be the reply if too much is taken. */
  public WorkLimit refusing(RedisReply.Error error) {
    tooLong = error;
    return this;
  }

  /** See {@link WorkAccount#isLegacy}. */
  public boolean isLegacy() {
    return account.isLegacy();
  }

  /** Whether {@code name} matches, at the call's expense. */
  public boolean matches(GlobPattern pattern, Bytes name) {
    return pattern.matches(name, account::steps);
  }

  /** Another element is looked at. */
  public void look() {
    budget.take(LOOK_COST);
    if (--looksLeft < 0) {
      throw new RefusedException(brief ? RedisErrors.LONG : LimitErrors.ELEMENTS_READ);
    }
  }

  /** {@code value} as a part of the reply. */
  public RedisReply reply(Bytes value) {
    take(value);
    return new RedisReply.Bulk(value);
  }

  /** {@code value} is kept for the reply. */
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
