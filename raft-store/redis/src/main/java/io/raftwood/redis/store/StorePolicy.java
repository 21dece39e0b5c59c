package io.raftwood.redis.store;

import io.raftwood.kv.KvLimits;
import io.raftwood.level.LevelLimits;
import io.raftwood.redis.ClusterSlot;
import io.raftwood.redis.RedisCommand;
import io.raftwood.slot.SlotRule;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

/**
 * What a node allows its Redis clients. Apply reads no setting, so log entries carry what it needs.
 *
 * @param mayFlush the databases that may always be flushed; see {@link
 *     io.raftwood.redis.FlushCommand#allowed}
 * @param dividesWrites whether MSET, and MULTI without WATCH, may span groups
 * @param workMax the work limit of a script or transaction
 * @param json whether the cluster's switch for JSON is on
 */
public record StorePolicy(
    IntPredicate mayFlush, boolean dividesWrites, long workMax, BooleanSupplier json) {
  public static final long DEFAULT_WORK_MAX = LevelLimits.RELEASE_1_1.transactionWork();

  /** The defaults of a new cluster, but for flushes. */
  public static StorePolicy flushing(IntPredicate mayFlush) {
    return new StorePolicy(mayFlush, false, DEFAULT_WORK_MAX, () -> true);
  }

  /** The policy for {@code command} if a client of Redis Cluster has sent it. */
  StorePolicy ofBatched(RedisCommand command, SlotRule rule) {
    return ClusterSlot.isSharedByChance(command, rule)
        ? new StorePolicy(mayFlush, true, workMax, json)
        : this;
  }

  /** For {@link io.raftwood.redis.Invocation#flushable}. */
  int flushable() {
    int databases = 0;
    for (int database = 0; database < KvLimits.DATABASES; database++) {
      databases |= mayFlush.test(database) ? 1 << database : 0;
    }
    return databases;
  }

  /** For {@link io.raftwood.raft.transaction.Transaction#workMax}. */
  long carriedWorkMax() {
    return workMax != DEFAULT_WORK_MAX ? workMax : 0;
  }
}
