package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.object.DatabaseFlush;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.SharedMark;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.FlushCommand;
import io.raftwood.redis.FlushCommand.Result;
import io.raftwood.redis.FlushCommand.Status;
import io.raftwood.storage.StorageView;

/** The state machine of flushes outside of scripts and transactions. Stateless. */
public final class FlushMachine implements Machine {
  private static final Bytes CROWDED = result(Status.CROWDED, 0);

  @Override
  public int family() {
    return Family.FLUSH.id();
  }

  @Override
  public Bytes apply(ApplyContext context, Bytes payload) {
    FlushCommand command = decode(payload);
    if (!context.budget().isLeft()) {
      return CROWDED;
    }
    if (isRefused(command, context.batch())) {
      return result(Status.SHARED, 0);
    }
    DatabaseFlush flush = new DatabaseFlush(context, command.eventsMax());
    if (command.ifRedisAlone() && !flush.spareCheckpoints()) {
      return result(Status.TOO_MANY_SPARED, 0);
    }
    long index = entryIndex(context.batch());
    for (int database : command.databases().numbers()) {
      if (command.whole()) {
        flush.removeTablesAndTrees(database);
      }
      if (!flush.run(database)) {
        return result(Status.UNFINISHED, index);
      }
    }
    return result(Status.DONE, index);
  }

  /** A result carries its index, since a retry gets that result from a later entry. */
  static long entryIndex(StorageView group) {
    return Position.read(group).index() + 1;
  }

  /** Whether the mark of the group with the rows {@code group} forbids {@code command}. */
  static boolean isRefused(FlushCommand command, StorageView group) {
    return command.ifRedisAlone() && !SharedMark.isRedisAlone(group);
  }

  private static FlushCommand decode(Bytes payload) {
    try {
      return FlushCommand.LAYOUT.decode(payload);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("flush: " + e.getMessage(), e);
    }
  }

  private static Bytes result(Status status, long index) {
    return Result.LAYOUT.encode(new Result(status, index, 0));
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    FlushCommand command = FlushCommand.LAYOUT.decode(query);
    long keys =
        command.databases().numbers().stream()
            .mapToLong(database -> Databases.size(database, context.view()))
            .sum();
    return Result.LAYOUT.encode(
        new Result(isRefused(command, context.view()) ? Status.SHARED : Status.DONE, 0, keys));
  }

  @Override
  public boolean isCrowded(Bytes result) {
    return result.equals(CROWDED);
  }

  @Override
  public boolean takesRetryKeys() {
    return true;
  }

  /** Databases differ in size. */
  @Override
  public int kind(Bytes payload) {
    FlushCommand command = FlushCommand.LAYOUT.decode(payload);
    return (command.whole() ? 1 << KvLimits.DATABASES : 0) | command.databases().bits();
  }

  @Override
  public int commandLevel(Bytes command) {
    return queryLevel(command);
  }

  @Override
  public int queryLevel(Bytes query) {
    return FlushCommand.LAYOUT.decode(query).whole()
        ? Feature.HTTP_DATABASES.level()
        : FeatureLevel.FIRST;
  }

  @Override
  public boolean adds(Bytes command) {
    return false;
  }
}
