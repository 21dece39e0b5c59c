package io.raftwood.redis.eviction;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.DatabaseFullException;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.Footprint;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.ObjectWrite.FieldReply;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.slot.SlotRule;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/**
 * The limits as a node's requests meet them. It says which writes must wait or be refused, and
 * collects the keys that are read. Thread-safe; without a limit a request costs a volatile read.
 */
public final class LimitGate {
  /** How long a full database lets writes wait, before it refuses them until there is room. */
  private static final Duration PATIENCE = UsageBoard.VALIDITY;

  /** The same while no key can go: enough for the groups to search once more. */
  private static final Duration PATIENCE_IF_EXHAUSTED = Duration.ofSeconds(2);

  /** What a waiting write keeps of its timeout, for its commit. */
  private static final Duration RESERVE = Duration.ofSeconds(2);

  private final Duration reserve;
  private final LongAdder evicted = new LongAdder();
  private final AtomicLongArray refused = new AtomicLongArray(KvLimits.DATABASES);
  private volatile List<DatabaseLimit> limits =
      Collections.nCopies(KvLimits.DATABASES, DatabaseLimit.NONE);
  private volatile SlotRule rule = SlotRule.WHOLE_NAME;
  private volatile Optional<PendingReads> reads = Optional.empty();
  private volatile Map<Integer, Full> full = Map.of();

  /**
   * A database that takes no more data.
   *
   * @param waited completes when there is room again, or waiting for it has become pointless
   */
  public record Full(int database, long sinceNanos, CompletableFuture<Void> waited) {}

  public LimitGate() {
    this(RESERVE);
  }

  LimitGate(Duration reserve) {
    this.reserve = reserve;
  }

  public DatabaseLimit limitOf(int database) {
    return limits.get(database);
  }

  /** The keys that the cluster has evicted since this node started, as far as it has heard. */
  public long evictedKeys() {
    return evicted.sum();
  }

  /** Counts a refused write. Its reply begins as Redis' does, which some clients look for. */
  public RedisReply refuse(Full obstacle) {
    refused.incrementAndGet(obstacle.database());
    return new RedisReply.Error(
        "OOM",
        "command not allowed when used memory > 'maxmemory': database "
            + obstacle.database()
            + " is at its limit");
  }

  /** The writes to {@code database} that this node has refused. */
  public long refusedWrites(int database) {
    return refused.get(database);
  }

  /** The full database to which {@code command} may add data, if there is one. */
  public Optional<Full> obstacle(RedisCommand command) {
    if (full.isEmpty() || !command.writes() || command.has(CommandFlag.NO_DATABASE)) {
      return Optional.empty();
    }
    if (command instanceof RedisTransaction transaction) {
      return transaction.calls().stream().flatMap(call -> obstacle(call).stream()).findFirst();
    }
    int target =
        command instanceof GenericCommand generic
            ? Footprint.targetOf(
                generic.flags(), generic.invocation().arguments(), generic.database())
            : command.database();
    return target == command.database()
            && (command.has(CommandFlag.ALLOWED_WHEN_FULL) || command.has(CommandFlag.KEEPS_SIZE))
        ? Optional.empty()
        : Optional.ofNullable(full.get(target));
  }

  /** Whether any database takes no more data. */
  public boolean hasFull() {
    return !full.isEmpty();
  }

  public boolean isFull(int database) {
    return full.containsKey(database);
  }

  /**
   * Completes when a write may add data to {@code database}: at once, or on the options' executor.
   * Fails with {@link DatabaseFullException}, which it counts, if the write should wait no longer.
   */
  public CompletableFuture<Void> admit(int database, RequestOptions options) {
    Full found = full.get(database);
    if (found == null) {
      return CompletableFuture.completedFuture(null);
    }
    Optional<CompletableFuture<Void>> waited = waitFor(found, options.deadline());
    if (waited.isPresent()) {
      return waited.get().thenComposeAsync(_ -> admit(database, options), options.executor());
    }
    refused.incrementAndGet(database);
    return CompletableFuture.failedFuture(new DatabaseFullException(database));
  }

  /** Since when {@code database} has been full without a break; 0 if it has room. */
  public long fullSinceNanos(int database) {
    Full found = full.get(database);
    return found == null ? 0 : found.sinceNanos();
  }

  /** When a write with this {@code deadline} should try again; empty if it should not wait. */
  public Optional<CompletableFuture<Void>> waitFor(Full obstacle, Deadline deadline) {
    long spare = deadline.remainingNanos() - reserve.toNanos();
    return obstacle.waited().isDone() || spare <= 0
        ? Optional.empty()
        : Optional.of(
            obstacle.waited().copy().completeOnTimeout(null, spare, TimeUnit.NANOSECONDS));
  }

  /** Notes the keys that {@code command} names, unless their revisions will show that. */
  public void touch(RedisCommand command) {
    if (reads.isEmpty()) {
      return;
    }
    if (command instanceof RedisTransaction transaction) {
      transaction.calls().forEach(this::touch);
    } else if (limitOf(command.database()).evicts() && !alwaysWrites(command)) {
      touch(command.database(), RedisTransaction.keys(command));
    }
  }

  /** The commonest of the writes that never leave a key as it is; others may, like SET NX. */
  private static boolean alwaysWrites(RedisCommand command) {
    RedisCommand plain = InDatabase.unwrap(command);
    return plain instanceof RedisWrite.Set set && set.when() == RedisWrite.When.ALWAYS
        || plain instanceof ObjectWrite.SetFields hash && hash.reply() != FieldReply.IF_ABSENT
        || plain instanceof RedisWrite.Increment
        || plain.has(CommandFlag.ENQUEUES);
  }

  /** Notes that {@code keys} are read. */
  public void touch(int database, List<Bytes> keys) {
    Optional<PendingReads> pending = reads;
    if (pending.isPresent() && limitOf(database).evicts()) {
      for (Bytes key : keys) {
        pending.get().add(RecentReads.hash(database, key), rule.slotOf(database, key));
      }
    }
  }

  List<Long> drainReads() {
    return reads.map(PendingReads::drain).orElse(List.of());
  }

  void countEvicted(long keys) {
    evicted.add(keys);
  }

  /** For one thread. */
  void update(List<DatabaseLimit> next, SlotRule slotRule, UsageBoard board, long nanos) {
    boolean evicts = next.stream().anyMatch(DatabaseLimit::evicts);
    Map<Integer, Full> before = new HashMap<>(full);
    Map<Integer, Full> now = new HashMap<>();
    for (int database = 0; database < next.size(); database++) {
      DatabaseLimit limit = next.get(database);
      if (limit.isFullAt(board.bytes(database))) {
        boolean same = before.containsKey(database) && limit.equals(limitOf(database));
        Full found =
            same ? before.remove(database) : new Full(database, nanos, new CompletableFuture<>());
        now.put(database, found);
        if (nanos - found.sinceNanos() >= patience(database, limit, board).toNanos()) {
          found.waited().complete(null);
        }
      }
    }
    rule = slotRule;
    if (evicts != reads.isPresent()) {
      reads = evicts ? Optional.of(new PendingReads()) : Optional.empty();
    }
    full = now;
    limits = next;
    before.values().forEach(ended -> ended.waited().complete(null));
  }

  private static Duration patience(int database, DatabaseLimit limit, UsageBoard board) {
    if (!board.canShrinkTo(database, limit)) {
      return Duration.ZERO;
    }
    return board.isExhausted(database) ? PATIENCE_IF_EXHAUSTED : PATIENCE;
  }
}
