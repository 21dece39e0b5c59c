package io.raftwood.redis.eviction;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.machine.Eviction;
import io.raftwood.kv.machine.MeasurementMachine;
import io.raftwood.kv.object.MeasuringWalk;
import io.raftwood.kv.object.SizeSurvey.Weighed;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.SharedMark;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.apply.LevelRow;
import io.raftwood.raft.apply.Position;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * What a group has of a limited database, at its leader. It lasts while the limit, the leadership
 * and the group's slots do. Not thread-safe.
 */
final class DatabaseShard {
  private final Id id;
  private final EvictionHost host;
  private final SizeMeter meter = new SizeMeter();
  private final MeasuringWalk walk = new MeasuringWalk();
  private final VictimPool pool;
  private final EvictionShare share;
  private CompletableFuture<Long> inFlight = CompletableFuture.completedFuture(0L);
  private CompletableFuture<Bytes> measuring = CompletableFuture.completedFuture(Bytes.EMPTY);
  private UsageReport.Age age = UsageReport.Age.UNKNOWN;
  private boolean idle;
  private boolean mayEvict;

  /** Of the keys alone. */
  private long bytes;

  private long keptBytes;
  private long leavingBytes;
  private List<Weighed> leavingObjects = List.of();

  record Id(String group, Ownership ownership, int database, DatabaseLimit limit) {}

  DatabaseShard(Id id, EvictionHost host) {
    this.id = id;
    this.host = host;
    this.share = new EvictionShare(id.limit());
    this.pool =
        new VictimPool(id.database(), id.limit().policy(), id.ownership().in(id.database()));
  }

  void measure(EvictionHost.Replica replica) {
    StorageView group = replica.rows();
    // Asked first: a size from before the last eviction must not lead to another.
    idle = inFlight.isDone();
    if (idle) {
      if (!inFlight.isCompletedExceptionally() && inFlight.join() > 0) {
        leavingObjects.forEach(meter::forget);
      }
      leavingObjects = List.of();
      leavingBytes = 0;
    }
    StorageView rows = Databases.in(id.database(), group);
    // A survey must not sample objects whose bytes are about to be in the totals.
    boolean steps = measuring.isDone();
    if (steps) {
      meter.advance(rows, id.ownership().in(id.database()), Position.read(group).revision());
    }
    bytes = meter.bytes(rows);
    keptBytes = Databases.keptBytes(id.database(), group);
    // Until it is raised, a group refuses measurements, and the meter needs its samples.
    if (steps && LevelRow.read(group) >= FeatureLevel.OLDEST_SERVED) {
      logMeasurements(replica, walk.step(rows, id.ownership().in(id.database())));
    }
    mayEvict =
        id.database() != 0 || host.allowsFlush().orElseGet(() -> SharedMark.isRedisAlone(group));
  }

  /** If the command fails, the walk comes to its objects again. */
  private void logMeasurements(EvictionHost.Replica replica, List<MeasuringWalk.Result> results) {
    if (!results.isEmpty()) {
      results.forEach(result -> meter.forget(result.weighed()));
      Command command =
          MeasurementMachine.command(
              id.database(), results.stream().map(MeasuringWalk.Result::measurement).toList());
      measuring = replica.log().apply(command.routedBy(id.ownership().epoch()));
    }
  }

  /** Lets go of the tablet until the next round. */
  void release() {
    walk.close();
  }

  UsageReport.Part part() {
    return new UsageReport.Part(
        id.group(),
        id.ownership().epoch(),
        id.database(),
        Math.max(0, bytes - leavingBytes) + keptBytes,
        mayEvict,
        bytes == 0 || pool.isExhausted(),
        age,
        keptBytes);
  }

  /**
   * Evicts this group's share of the excess.
   *
   * @return how many keys have gone
   */
  CompletableFuture<Long> evict(
      EvictionHost.Replica replica, UsageBoard board, VictimPool.Uses uses, long heapBytes) {
    StorageView rows = Databases.in(id.database(), replica.rows());
    long total = board.bytes(id.database());

    UsageBoard.Rivals rivals =
        share.isOverdue(total, uses.clock().now())
            ? board.noRivals(id.database())
            : board.rivals(id.database(), id.group(), age);
    long wanted = idle ? share.next(bytes, Databases.size(0, rows), total, rivals) : 0;
    VictimPool.Batch batch = pool.choose(rows, uses, wanted, rivals.leastMillis(), heapBytes);
    if (idle && total > Math.max(bytes + keptBytes, id.limit().bytes())) {
      // The other groups go by the age of the next victims.
      pool.refill(
          rows,
          uses,
          batch.victims().stream().map(Eviction.Victim::name).collect(Collectors.toSet()));
    }
    // They must not wait for a group whose evictions fail.
    age = inFlight.isCompletedExceptionally() ? UsageReport.Age.UNKNOWN : pool.age(uses.clock());
    return batch.victims().isEmpty()
        ? CompletableFuture.completedFuture(0L)
        : remove(replica, batch, wanted);
  }

  private CompletableFuture<Long> remove(
      EvictionHost.Replica replica, VictimPool.Batch batch, long wanted) {
    // While evictions fail, they must not keep the database open for writes.
    leavingBytes = inFlight.isCompletedExceptionally() ? 0 : batch.bytes();
    leavingObjects = batch.objects();
    inFlight = propose(replica, batch.victims());
    return inFlight.thenApply(evicted -> {
      if (evicted > 0 && batch.bytes() < wanted) {
        host.hurry();
      }
      return evicted;
    });
  }

  /** The limit is confirmed after the choice, so no key goes that was written after its end. */
  private CompletableFuture<Long> propose(
      EvictionHost.Replica replica, List<Eviction.Victim> victims) {
    Command command =
        new Eviction(id.database(), host.allowsFlush().orElse(false), victims)
            .toCommand()
            .routedBy(id.ownership().epoch());
    return host.limits(ReadConsistency.LINEARIZABLE)
        .thenCompose(limits ->
            limits.get(id.database()).equals(id.limit())
                ? replica.log().apply(command).thenApply(Eviction.RESULT::decode)
                : CompletableFuture.completedFuture(0L));
  }
}
