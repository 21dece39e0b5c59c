package io.raftwood.cache.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheCommand;
import io.raftwood.cache.CacheCommandCodec;
import io.raftwood.cache.CachePayload;
import io.raftwood.cache.CacheQuery;
import io.raftwood.cache.CacheQueryCodec;
import io.raftwood.cache.CacheResult;
import io.raftwood.cache.CacheResultCodec;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryContext;

/**
 * The state machine of the cache. All state is in the tablet; beside it the machine only takes note
 * of what was read.
 *
 * <p>The bytes counted never exceed the group's budget but after the budget was lowered, until the
 * next write or eviction: an insert removes the oldest-written records to free space.
 */
public final class CacheMachine implements Machine {
  private final CacheActivity activity;

  public CacheMachine(CacheActivity activity) {
    this.activity = activity;
  }

  @Override
  public int family() {
    return Family.CACHE.id();
  }

  @Override
  public Bytes apply(ApplyContext context, Bytes command) {
    if (!context.budget().isLeft()) {
      return CacheResultCodec.CROWDED;
    }
    CachePayload call = CachePayload.decode(command);
    CacheState state = new CacheState(context, call.database());
    CacheResult result = CacheCommandCodec.decode(call.inner()).dispatch(new CacheWriter(state));
    state.save();
    return CacheResultCodec.encode(result);
  }

  @Override
  public boolean adds(Bytes command) {
    CacheCommand decoded = decode(command);
    return decoded instanceof CacheCommand.Put
        || decoded instanceof CacheCommand.Append
        || decoded instanceof CacheCommand.Increment
        || decoded instanceof CacheCommand.IncrementDecimal;
  }

  @Override
  public boolean isCrowded(Bytes result) {
    return result.equals(CacheResultCodec.CROWDED);
  }

  /** Deleting what is missing, or persisting what never expires, leaves what was asked for. */
  @Override
  public boolean isRefusal(Bytes command, Bytes result) {
    CacheResult said = CacheResultCodec.decode(result);
    if (said instanceof CacheResult.Absent) {
      return !(decode(command) instanceof CacheCommand.Delete);
    }
    return said instanceof CacheResult.WrongKind
        || said instanceof CacheResult.NotANumber
        || said instanceof CacheResult.OutOfRange
        || said instanceof CacheResult.TooLarge;
  }

  @Override
  public Bytes query(QueryContext context, Bytes bytes) {
    CachePayload call = CachePayload.decode(bytes);
    CacheQuery query = CacheQueryCodec.decode(call.inner());
    CacheResult result = query.dispatch(new CacheReader(context, call.database()));
    // An outdated result is recomputed, and counted then.
    if (query instanceof CacheQuery.Get get && !context.clock().isOutdated()) {
      activity.read(call.database(), get.id(), result instanceof CacheResult.Found);
    }
    return CacheResultCodec.encode(result);
  }

  @Override
  public int kind(Bytes payload) {
    return Machine.super.kind(CachePayload.decode(payload).inner());
  }

  @Override
  public int commandLevel(Bytes command) {
    return CacheCommandCodec.isClear(command)
        ? Feature.HTTP_DATABASES.level()
        : queryLevel(command);
  }

  @Override
  public int queryLevel(Bytes query) {
    return CachePayload.namesDatabase(query) ? Feature.HTTP_DATABASES.level() : FeatureLevel.FIRST;
  }

  private static CacheCommand decode(Bytes command) {
    return CacheCommandCodec.decode(CachePayload.decode(command).inner());
  }
}
