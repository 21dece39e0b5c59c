package io.raftwood.redis.store;

import io.raftwood.kv.KvLimits;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.level.LevelLimits;
import io.raftwood.raft.SlotRule;
import io.raftwood.redis.ClusterSlot;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisCommand;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;

/**
 * What a node allows its Redis clients. Apply reads no setting, so log entries carry what it needs.
 *
 * @param mayFlush the databases that may always be flushed; see {@link
 *     io.raftwood.redis.FlushCommand#allowed}
 * @param dividesWrites whether MSET, and MULTI without WATCH, may span groups
 * @param workMax the work limit of a script or transaction
 * @param level the cluster's feature level: below 7, a node may be unable to decode these settings
 * @param json whether the cluster's switch for JSON is on, which it can be from level 9
 */
public record StorePolicy(
    IntPredicate mayFlush,
    boolean dividesWrites,
    long workMax,
    IntSupplier level,
    BooleanSupplier json) {
  public static final long DEFAULT_WORK_MAX = LevelLimits.RELEASE_1_1.transactionWork();

  /** With JSON as in a cluster that was founded at its {@code level}. */
  public StorePolicy(
      IntPredicate mayFlush, boolean dividesWrites, long workMax, IntSupplier level) {
    this(mayFlush, dividesWrites, workMax, level, () -> Feature.JSON.isEnabledAt(level.getAsInt()));
  }

  /** The defaults at the newest level, but for flushes. */
  public static StorePolicy flushing(IntPredicate mayFlush) {
    return new StorePolicy(mayFlush, false, DEFAULT_WORK_MAX, () -> FeatureLevel.NEWEST);
  }

  /** The policy for {@code command} if a client of Redis Cluster has sent it. */
  StorePolicy ofBatched(RedisCommand command, SlotRule rule) {
    return ClusterSlot.isSharedByChance(command, rule)
        ? new StorePolicy(mayFlush, true, workMax, level, json)
        : this;
  }

  /** For {@link io.raftwood.redis.Invocation#flushable}. */
  int flushable() {
    int databases = 0;
    for (int database = 0; database < KvLimits.DATABASES; database++) {
      databases |= mayFlush.test(database) ? 1 << database : 0;
    }
    return isCarried() ? databases : 0;
  }

  /** For {@link io.raftwood.raft.transaction.Transaction#workMax}. */
  long carriedWorkMax() {
    return workMax != DEFAULT_WORK_MAX && isCarried() ? workMax : 0;
  }

  /** How a script runs in a database that is at its limit. */
  Invocation.Mode modeAtLimit() {
    return Feature.SCRIPTS_AT_LIMITS.isEnabledAt(level.getAsInt())
        ? Invocation.Mode.AT_LIMIT
        : Invocation.Mode.REMOVE_ONLY;
  }

  private boolean isCarried() {
    return Feature.WORK_MAX.isEnabledAt(level.getAsInt());
  }
}
