package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.syntax.Arguments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;

/**
 * How many of the jobs in each queue were there before its database, or the disks, became full.
 * Only they earn a {@link WorkerAllowance}: else an application could pay for ever with the jobs
 * that it adds. A queue's length is read when this node first meets it. In doubt a job earns, since
 * a worker that cannot write may lose it. Thread-safe.
 */
final class QueueBacklogs {
  private static final int QUEUES_MAX = 4096;
  private static final int KEYS_MAX = 1024;
  private static final int NO_STAGE = -1;

  /** A queue that was not used for so long is read again: there may have been room meanwhile. */
  static final Duration IDLE = Duration.ofMinutes(1);

  private final LongSupplier nanos;
  private final IntToLongFunction fullSince;

  /** Without the names, which may be long. The least recently used comes first. */
  private final Map<Id, Backlog> queues = new LinkedHashMap<>(16, 0.75f, true);

  /** A bit for each database whose writes are refused. */
  private volatile int full;

  /** Sends a read. */
  interface Reader extends Function<RedisCommand, CompletableFuture<RedisReply>> {}

  private record Id(int database, long nameHash) {}

  private static final class Backlog {
    /** Unbounded until the length is read. */
    private long jobs = Long.MAX_VALUE;

    /** As many again may move on to other queues, where they earn too. */
    private long movable = Long.MAX_VALUE;

    /** Its place among queues that feed each other; a job that goes back earns no more. */
    private int stage = NO_STAGE;

    private long usedNanos;
    private long fullSince;
  }

  /** {@code fullSince} changes whenever a database has been below its limit. */
  QueueBacklogs(LongSupplier nanos, IntToLongFunction fullSince) {
    this.fullSince = fullSince;
    this.nanos = nanos;
  }

  /** Whether any database is known to be full. */
  boolean isAnyFull() {
    return full != 0;
  }

  /** A write to {@code database} was refused. */
  synchronized void noteFull(int database) {
    full |= 1 << database;
  }

  /** A write that adds data to {@code database} was accepted without an allowance. */
  synchronized void noteRoom(int database) {
    if (isFull(database)) {
      full &= ~(1 << database);
      queues.keySet().removeIf(id -> id.database() == database);
    }
  }

  private boolean isFull(int database) {
    return (full >> database & 1) == 1;
  }

  /** Completes when jobs can be added to {@code keys} without being taken for their backlog. */
  CompletableFuture<Void> meet(int database, List<Bytes> keys, Reader reader) {
    List<CompletableFuture<Void>> reads = new ArrayList<>();
    for (Bytes key : keys.subList(0, Math.min(KEYS_MAX, keys.size()))) {
      add(database, key)
          .ifPresent(backlog ->
              reads.add(
                  length(database, key, reader)
                      .exceptionally(failure -> -1L)
                      .thenAccept(jobs -> settle(backlog, jobs))));
    }
    return CompletableFuture.allOf(reads.toArray(CompletableFuture[]::new));
  }

  /** Notes that a job was taken from one of {@code keys}; returns whether it was of a backlog. */
  boolean take(int database, List<Bytes> keys, Reader reader) {
    if (!isFull(database) || keys.size() > KEYS_MAX) {
      return true;
    }
    boolean waited = takeKnown(database, keys);
    var unused = meet(database, keys, reader);
    return waited;
  }

  /** Notes that a job goes from one queue to another. */
  synchronized void move(int database, Bytes from, Bytes to) {
    Backlog source = find(database, from).orElseGet(Backlog::new);
    Optional<Backlog> target = find(database, to).filter(known -> known.jobs < Long.MAX_VALUE / 2);
    if (source.movable > 0 && target.isPresent()) {
      Backlog next = target.get();
      source.movable--;
      source.stage = Math.max(0, source.stage);
      next.stage = next.stage == NO_STAGE ? source.stage + 1 : next.stage;
      if (next.stage > source.stage) {
        next.jobs++;
        next.movable++;
      }
    }
  }

  /** Has the length of {@code key} read again. */
  synchronized void forget(int database, Bytes key) {
    queues.remove(new Id(database, ObjectKeys.place(key)));
  }

  private synchronized boolean takeKnown(int database, List<Bytes> keys) {
    List<Optional<Backlog>> backlogs = keys.stream().map(key -> find(database, key)).toList();
    if (backlogs.stream().anyMatch(Optional::isEmpty)) {
      return true;
    }
    Optional<Backlog> first =
        backlogs.stream().map(Optional::get).filter(backlog -> backlog.jobs > 0).findFirst();
    first.ifPresent(backlog -> backlog.jobs--);
    return first.isPresent();
  }

  private Optional<Backlog> find(int database, Bytes key) {
    long now = nanos.getAsLong();
    Optional<Backlog> found =
        Optional.ofNullable(queues.get(new Id(database, ObjectKeys.place(key))))
            .filter(backlog -> now - backlog.usedNanos < IDLE.toNanos())
            .filter(backlog -> backlog.fullSince == fullSince.applyAsLong(database));
    found.ifPresent(backlog -> backlog.usedNanos = now);
    return found;
  }

  /** The entry for {@code key}, unless it had one. */
  private synchronized Optional<Backlog> add(int database, Bytes key) {
    if (!isFull(database) || find(database, key).isPresent()) {
      return Optional.empty();
    }
    Backlog backlog = new Backlog();
    backlog.usedNanos = nanos.getAsLong();
    backlog.fullSince = fullSince.applyAsLong(database);
    queues.put(new Id(database, ObjectKeys.place(key)), backlog);
    if (queues.size() > QUEUES_MAX) {
      queues.remove(queues.keySet().iterator().next());
    }
    return Optional.of(backlog);
  }

  /** A read that has failed gives -1, and is tried again at the queue's next use. */
  private synchronized void settle(Backlog backlog, long jobs) {
    if (jobs < 0) {
      queues.values().remove(backlog);
    } else {
      backlog.jobs = jobs;
      backlog.movable = jobs;
    }
  }

  private static CompletableFuture<Long> length(int database, Bytes key, Reader reader) {
    return CompletableFuture.completedFuture(
            InDatabase.of(database, new RedisRead.Inspect(key, RedisRead.Trait.TYPE)))
        .thenCompose(reader)
        .thenCompose(type ->
            ObjectType.of(((RedisReply.Status) type).text())
                .map(found -> length(database, key, found, reader))
                .orElseGet(() -> CompletableFuture.completedFuture(0L)));
  }

  /** Each consumer group of a stream takes all its entries. */
  private static CompletableFuture<Long> length(
      int database, Bytes key, ObjectType type, Reader reader) {
    CompletableFuture<Long> elements =
        reader
            .apply(parse(database, List.of(Bytes.utf8(type.sizeCommand()), key)))
            .thenApply(size -> ((RedisReply.Number) size).number());
    if (type != ObjectType.STREAM) {
      return elements;
    }
    return elements.thenCombine(
        reader.apply(parse(database, List.of(Bytes.utf8("xinfo"), Bytes.utf8("groups"), key))),
        (entries, groups) -> entries * Math.max(1, ((RedisReply.Array) groups).replies().size()));
  }

  private static RedisCommand parse(int database, List<Bytes> call) {
    return CommandTable.parse(Arguments.lower(call.get(0)), call, database).orElseThrow();
  }
}
