package io.raftwood.redis.eviction;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.MemoryPlan;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.apply.Position;
import io.raftwood.slot.Slot;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the databases to their limits. In each round a node measures the groups that it leads,
 * evicts from them, reports to the other nodes, and sets its {@link LimitGate}. Rounds run on one
 * thread, which may wait for the disk; the other methods are thread-safe.
 */
public final class Evictor {
  private static final Logger LOG = LoggerFactory.getLogger(Evictor.class);
  private static final int INBOX_BYTES = 1 << 20;

  private final EvictionHost host;
  private final LimitGate gate;
  private final LimitCopies copies;
  private final long heapBytes = MemoryPlan.EVICTION.bytes();
  private final UsageBoard board = new UsageBoard();
  private final Queue<Bytes> inbox = new ConcurrentLinkedQueue<>();
  private final ByteBudget inboxBytes = new ByteBudget(INBOX_BYTES);
  private final Map<DatabaseShard.Id, DatabaseShard> shards = new HashMap<>();
  private final AtomicLongArray evicted = new AtomicLongArray(KvLimits.DATABASES);
  private final AtomicLong unreported = new AtomicLong();
  private Optional<RecentReads> reads = Optional.empty();
  private final Map<String, UseClock> clocks = new HashMap<>();
  private long roundNanos;

  /** The time of {@link UseClock}s. A round's reads count as one later than its writes. */
  private long millis;

  private boolean warned;

  public Evictor(EvictionHost host, LimitGate gate) {
    this.host = host;
    this.gate = gate;
    this.copies = new LimitCopies(host);
  }

  public UsageBoard board() {
    return board;
  }

  /** The keys of {@code database} that this node has evicted as a leader. */
  public long evicted(int database) {
    return evicted.get(database);
  }

  /** Keeps another node's {@link UsageReport} for the next round, if there is room. */
  public void receive(Bytes report) {
    if (inboxBytes.tryAcquire(report.length())) {
      inbox.add(report);
    }
  }

  /**
   * Runs a round at the time {@code nanos}. Eviction takes its heap from {@code memory}.
   *
   * @return whether any database has a limit, or still has one in a group's copy
   */
  public boolean round(long nanos, ByteBudget memory) {
    List<DatabaseLimit> limits = host.limits(ReadConsistency.LOCAL).join();
    boolean limited = limits.stream().anyMatch(DatabaseLimit::isSet);
    List<EvictionHost.Group> groups = limited ? host.groups() : List.of();
    allocate(limits.stream().anyMatch(DatabaseLimit::evicts), memory);
    tick(reads.isPresent() ? groups : List.of(), nanos);
    Map<DatabaseShard.Id, EvictionHost.Replica> led = led(limits, groups);
    shards.forEach((id, shard) -> {
      if (!led.containsKey(id)) {
        shard.release();
      }
    });
    shards.keySet().retainAll(led.keySet());
    led.forEach((id, replica) ->
        shards.computeIfAbsent(id, key -> new DatabaseShard(key, host)).measure(replica));
    for (int left = inbox.size(); left > 0; left--) {
      Bytes report = inbox.remove();
      inboxBytes.release(report.length());
      take(UsageReport.LAYOUT.decode(report), groups, nanos);
    }
    UsageReport own = new UsageReport(parts(), unreported.getAndSet(0), gate.drainReads());
    take(own, groups, nanos);
    board.prune(limits, groups, nanos);

    led.forEach(this::evict);
    UsageReport after = new UsageReport(parts(), own.evicted(), own.reads());
    after.parts().forEach(part -> board.put(part, nanos));
    board.prune(limits, groups, nanos);
    gate.update(limits, host.rule(), board, nanos);
    if (!after.isEmpty()) {
      host.broadcast(after);
    }
    return copies.update(limits, limited ? groups : host.groups()) || limited;
  }

  /** Lets tablets close: for the thread of the rounds, after one that failed and after the last. */
  public void release() {
    shards.values().forEach(DatabaseShard::release);
  }

  /** Followers keep clocks too, so that a new leader knows the ages of its keys. */
  private void tick(List<EvictionHost.Group> groups, long nanos) {
    millis += Math.max(2, TimeUnit.NANOSECONDS.toMillis(nanos - roundNanos));
    roundNanos = nanos;
    Set<String> hosted = new HashSet<>();
    for (EvictionHost.Group group : groups) {
      if (group.replica().isPresent()) {
        hosted.add(group.name());
        clocks
            .computeIfAbsent(group.name(), name -> new UseClock())
            .note(Position.read(group.replica().get().rows()).revision(), millis);
      }
    }
    clocks.keySet().retainAll(hosted);
  }

  /** A quarter is for samples. */
  private void allocate(boolean evicts, ByteBudget memory) {
    if (evicts && reads.isEmpty()) {
      memory.acquire(heapBytes);
      reads = Optional.of(new RecentReads(heapBytes / 4 * 3 - INBOX_BYTES));
    } else if (!evicts && reads.isPresent()) {
      reads = Optional.empty();
      memory.release(heapBytes);
    }
  }

  private static Map<DatabaseShard.Id, EvictionHost.Replica> led(
      List<DatabaseLimit> limits, List<EvictionHost.Group> groups) {
    Map<DatabaseShard.Id, EvictionHost.Replica> led = new LinkedHashMap<>();
    for (EvictionHost.Group group : groups) {
      Optional<EvictionHost.Replica> leader = group.replica().filter(EvictionHost.Replica::leads);
      for (int database = 0; leader.isPresent() && database < limits.size(); database++) {
        if (limits.get(database).isSet()) {
          led.put(
              new DatabaseShard.Id(
                  group.name(), leader.get().ownership(), database, limits.get(database)),
              leader.get());
        }
      }
    }
    return led;
  }

  private List<UsageReport.Part> parts() {
    return shards.values().stream().map(DatabaseShard::part).toList();
  }

  /** Followers record reads too, so that a new leader knows them. */
  private void take(UsageReport report, List<EvictionHost.Group> groups, long nanos) {
    report.parts().forEach(part -> board.put(part, nanos));
    gate.countEvicted(report.evicted());
    if (reads.isEmpty() || report.reads().isEmpty()) {
      return;
    }
    BitSet hosted = new BitSet(Slot.COUNT);
    groups.stream()
        .filter(group -> group.replica().isPresent())
        .forEach(group -> hosted.set(group.slots().from(), group.slots().to()));
    for (long read : report.reads()) {
      if (hosted.get(PendingReads.slotOf(read))) {
        reads.get().record(read, millis + 1);
      }
    }
  }

  private void evict(DatabaseShard.Id id, EvictionHost.Replica replica) {
    if (!board.canShrinkTo(id.database(), id.limit()) || reads.isEmpty()) {
      return;
    }
    if (board.mayEvict(id.database())) {
      // After a failure the next round finds the same excess.
      var unused =
          shards
              .get(id)
              .evict(
                  replica,
                  board,
                  new VictimPool.Uses(reads.get(), clocks.get(id.group())),
                  heapBytes / 4 / shards.size())
              .thenAccept(keys -> {
                evicted.addAndGet(id.database(), keys);
                unreported.addAndGet(keys);
              });
    } else if (!warned) {
      warned = true;
      LOG.warn(
          "database 0 evicts nothing, since it may not be flushed: move the cache to another"
              + " database, or set redis.allow-flush on all nodes");
    }
  }
}
