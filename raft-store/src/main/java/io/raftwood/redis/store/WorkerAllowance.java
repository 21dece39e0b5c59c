package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.SortedSetWrite;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.Draining;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * How many bytes this node may still write to each database while disks are full. A worker writes
 * in order to drain its queue: Celery's stores each job that it pops as unacknowledged, on another
 * connection, and would lose the job if that were refused. So every job that is taken pays for some
 * writes. Thread-safe.
 */
final class WorkerAllowance {
  /** Lets workers register. Not granted in database 0, which need not have workers. */
  static final long INITIAL_BYTES = 64 << 10;

  /** The credit per job taken, in addition to twice the job's size. */
  static final long BYTES_PER_JOB = 4 << 10;

  /** Enough for the largest job that can be popped. */
  static final long BYTES_MAX = 16 << 20;

  /** Commands that store no more than their arguments. */
  private static final Set<Class<?>> RECORDING =
      Set.of(
          RedisWrite.Set.class,
          RedisWrite.Increment.class,
          RedisWrite.Expire.class,
          RedisWrite.Persist.class,
          ObjectWrite.SetFields.class,
          ObjectWrite.IncrementField.class,
          ObjectWrite.IncrementFieldDecimal.class,
          ObjectWrite.AddMembers.class,
          SortedSetWrite.Add.class);

  private static final Set<String> PUSHING = Set.of("lpush", "rpush", "xadd");

  private final AtomicLongArray bytes = new AtomicLongArray(KvLimits.DATABASES);

  WorkerAllowance() {
    for (int database = 1; database < bytes.length(); database++) {
      bytes.set(database, INITIAL_BYTES);
    }
  }

  /** Whether {@code command} takes jobs: a pop, move or claim. */
  static boolean takesJobs(RedisCommand command) {
    return command.has(CommandFlag.ALLOWED_WHEN_FULL)
        && command.has(CommandFlag.RETURNS_DATA)
        && !name(command).equals("hgetdel");
  }

  /** Notes the reply to a command that {@link #takesJobs}. */
  void earn(RedisCommand command, RedisReply reply) {
    // XAUTOCLAIM replies with a cursor also if it has claimed nothing.
    long taken =
        name(command).equals("xautoclaim") && reply instanceof RedisReply.Array parts
            ? dataBytes(parts.replies().get(1))
            : dataBytes(reply);
    if (taken > 0 && !repeats(command)) {
      bytes.updateAndGet(
          database(command), old -> Math.min(BYTES_MAX, old + BYTES_PER_JOB + 2 * taken));
    }
  }

  /** Pays {@code cost} for {@code calls}, if a worker may send them and enough is left. */
  boolean spend(List<RedisCommand> calls, long cost) {
    int database = database(calls.get(0));
    // A job goes from one place to another; a producer removes nothing.
    boolean moves = calls.stream().anyMatch(WorkerAllowance::removesElements);
    return calls.stream()
            .allMatch(
                call -> database(call) == database && (records(call) || moves && pushes(call)))
        && bytes.getAndUpdate(database, old -> old >= cost ? old - cost : old) >= cost;
  }

  private static boolean repeats(RedisCommand command) {
    if (!(command instanceof GenericCommand generic)) {
      return false;
    }
    List<Bytes> call = generic.invocation().arguments();
    String name = name(command);
    if (name.equals(InternalCommand.TAKE.name())) {
      call = InternalCommand.TAKE.layout().decode(call.get(1)).call();
    } else if (name.equals(InternalCommand.TAKE_AND_SETTLE.name())) {
      call = InternalCommand.TAKE_AND_SETTLE.layout().decode(call.get(1)).take().call();
    }
    return Draining.repeats(call);
  }

  private static boolean removesElements(RedisCommand call) {
    return InDatabase.unwrap(call) instanceof ObjectWrite.RemoveElements;
  }

  private static boolean records(RedisCommand call) {
    RedisCommand plain = InDatabase.unwrap(call);
    return !call.writes()
        || call.has(CommandFlag.ALLOWED_WHEN_FULL)
        || RECORDING.contains(plain.getClass())
        || Draining.records(name(call)) && !pushes(call)
        || plain instanceof RedisWrite write
            && RedisWriteCodec.removes(RedisWriteCodec.encode(write));
  }

  private static boolean pushes(RedisCommand call) {
    return PUSHING.contains(name(call));
  }

  /** Empty unless it is a generic command. */
  private static String name(RedisCommand call) {
    return call instanceof GenericCommand generic
        ? Arguments.lower(generic.invocation().arguments().get(0))
        : "";
  }

  private static int database(RedisCommand call) {
    if (call instanceof GenericCommand generic) {
      return generic.invocation().database();
    }
    return call instanceof InDatabase wrapper ? wrapper.database() : 0;
  }

  private static long dataBytes(RedisReply reply) {
    if (reply instanceof RedisReply.Array array) {
      return array.replies().stream().mapToLong(WorkerAllowance::dataBytes).sum();
    }
    if (reply instanceof RedisReply.Shaped shaped) {
      return shaped.replies().stream().mapToLong(WorkerAllowance::dataBytes).sum();
    }
    return reply instanceof RedisReply.Bulk bulk ? bulk.value().length() : 0;
  }
}
