package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.syntax.Draining;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How many bytes this node may still write to each database while disks are full. A worker writes
 * in order to drain its queue: Celery's stores each job that it pops as unacknowledged, on another
 * connection, and would lose the job if that were refused. So every job of a backlog pays for some
 * writes. Thread-safe.
 */
final class WorkerAllowance {
  /** Lets workers register. Not granted in database 0, which need not have workers. */
  static final long INITIAL_BYTES = 64 << 10;

  /** The credit per job taken, in addition to twice the job's size. */
  static final long BYTES_PER_JOB = 4 << 10;

  /** Enough for the largest job that can be popped. */
  static final long BYTES_MAX = 16 << 20;

  private final AtomicLongArray bytes = new AtomicLongArray(KvLimits.DATABASES);

  private final QueueBacklogs backlogs;

  WorkerAllowance(QueueBacklogs backlogs) {
    this.backlogs = backlogs;
    for (int database = 1; database < bytes.length(); database++) {
      bytes.set(database, INITIAL_BYTES);
    }
  }

  /**
   * Whether {@code command}, or a call of that transaction, may hand out jobs. A removal by name
   * does not: a semaphore would earn far more by each {@code ZREM} than its {@code ZADD} costs.
   */
  static boolean takesJobs(RedisCommand command) {
    return command instanceof RedisTransaction transaction
        ? transaction.calls().stream().anyMatch(WorkerAllowance::takesJobs)
        : command.has(CommandFlag.TAKES_JOBS) && command.repliesWithValue();
  }

  /** Notes the reply to a command that {@link #takesJobs}. */
  void earn(RedisCommand command, RedisReply reply, QueueBacklogs.Reader reader) {
    if (command instanceof RedisTransaction transaction && reply instanceof RedisReply.Array all) {
      for (int i = 0; i < all.replies().size(); i++) {
        earn(transaction.calls().get(i), all.replies().get(i), reader);
      }
    } else if (takesJobs(command)) {
      Draining.jobs(command, reply)
          .filter(jobs -> isOfBacklog(command, reader))
          .map(jobs -> BYTES_PER_JOB + 2 * dataBytes(jobs))
          .ifPresent(credit ->
              bytes.updateAndGet(command.database(), old -> Math.min(BYTES_MAX, old + credit)));
    }
  }

  private boolean isOfBacklog(RedisCommand take, QueueBacklogs.Reader reader) {
    List<Bytes> keys = RedisTransaction.keys(take);
    if (!backlogs.isAnyFull() || !take.has(CommandFlag.FILLS_QUEUE) || keys.size() != 2) {
      return backlogs.take(take.database(), keys, reader);
    }
    backlogs.move(take.database(), keys.get(0), keys.get(1));
    return backlogs.take(take.database(), keys.subList(0, 1), reader);
  }

  /** Pays {@code cost} for {@code calls}, if a worker may send them and enough is left. */
  boolean spend(List<RedisCommand> calls, long cost) {
    int database = calls.get(0).database();
    boolean moves = moves(calls);
    backlogs.noteFull(database);
    return calls.stream().allMatch(call -> call.database() == database && admits(call, moves))
        && bytes.getAndUpdate(database, old -> old >= cost ? old - cost : old) >= cost;
  }

  /** Completes when {@code calls}, which are paid for, can be sent. */
  CompletableFuture<Void> prepare(List<RedisCommand> calls, QueueBacklogs.Reader reader) {
    int database = calls.get(0).database();
    Set<Bytes> targets = keys(calls, CommandFlag.FILLS_QUEUE);
    Optional<Bytes> source =
        calls.stream()
            .filter(
                call -> call.has(CommandFlag.REMOVES_ELEMENTS) || call.has(CommandFlag.TAKES_JOBS))
            .flatMap(call -> RedisTransaction.keys(call).stream())
            .filter(key -> !targets.contains(key))
            .findFirst();
    return backlogs
        .meet(database, Stream.concat(source.stream(), targets.stream()).toList(), reader)
        .thenRun(() ->
            source.ifPresent(from -> targets.forEach(to -> backlogs.move(database, from, to))));
  }

  /** Learns from the {@code reply} to a write without an allowance whether there is room again. */
  void observe(RedisCommand command, CompletableFuture<?> reply) {
    if (!backlogs.isAnyFull()) {
      return;
    }
    if (command instanceof RedisTransaction transaction) {
      transaction.calls().stream()
          .filter(WorkerAllowance::adds)
          .findFirst()
          .ifPresent(call -> observe(call, reply));
    } else if (adds(command)) {
      var unused = reply.thenRun(() -> backlogs.noteRoom(command.database()));
    } else if (command.has(CommandFlag.KEEPS_SIZE)) {
      // A rename gives its target another backlog.
      RedisTransaction.keys(command).stream()
          .skip(1)
          .forEach(key -> backlogs.forget(command.database(), key));
    }
  }

  private static boolean adds(RedisCommand call) {
    return call.has(CommandFlag.STORES_ARGUMENTS) && !call.has(CommandFlag.KEEPS_SIZE);
  }

  /** A job goes from one place to another. A producer removes nothing, or from its own queue. */
  private static boolean moves(List<RedisCommand> calls) {
    Set<Bytes> sources = keys(calls, CommandFlag.TAKES_JOBS);
    return calls.stream().anyMatch(call -> call.has(CommandFlag.REMOVES_ELEMENTS))
        || !sources.isEmpty() && Collections.disjoint(sources, keys(calls, CommandFlag.ENQUEUES));
  }

  private static Set<Bytes> keys(List<RedisCommand> calls, CommandFlag flag) {
    return calls.stream()
        .filter(call -> call.has(flag))
        .flatMap(call -> RedisTransaction.keys(call).stream())
        .collect(Collectors.toSet());
  }

  private static boolean admits(RedisCommand call, boolean moves) {
    return !call.writes()
        || call.has(CommandFlag.ALLOWED_WHEN_FULL)
        || call.has(CommandFlag.STORES_ARGUMENTS) && (moves || !call.has(CommandFlag.ENQUEUES));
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
