package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.scan.ClusterScan;
import io.raftwood.kv.scan.ScanCursor;
import io.raftwood.kv.scan.StepLoop;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.ScanPosition;
import io.raftwood.redis.ScannedNames;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * One step of {@code SCAN}: whole slots, unless one has too many names for a reply. Objects and
 * keys are walked apart. The walk that reaches the count in the lower slot ends the step, and both
 * then finish that slot. For one command.
 */
final class SlotScan {
  /** The names read beyond the count, which in a small store finish the last slot. */
  private static final int SPARE = 10;

  private final KvGroups groups;
  private final RedisListing.Scan scan;
  private final RequestOptions options;
  private final ScannedNames matching;
  private final WorkAccount account = WorkAccount.of(WorkAccount.QUERY_MAX);
  private final List<Walk> walks = new ArrayList<>();
  private boolean stale;

  SlotScan(
      GroupClient client,
      KvGroups groups,
      RedisListing.Scan scan,
      RequestOptions options,
      LongConsumer memory) {
    this.matching = new ScannedNames(scan.from(), memory);
    this.groups = groups;
    this.scan = scan;
    this.options = options;
    // Objects first: keys with a prefix cost a seek in each slot up to the end, matching or not.
    if (scan.listsObjects()) {
      walks.add(new ObjectWalk(client));
    }
    if (scan.listsStrings()) {
      walks.add(new KeyWalk());
    }
  }

  /** The reply to {@code SCAN}. Fails as {@link KvGroups#query}. */
  CompletableFuture<Replicated<RedisReply>> step() {
    return each(Walk::count)
        .thenCompose(done -> each(Walk::finish))
        .thenApply(done -> new Replicated<>(matching.reply(), -1, stale));
  }

  private CompletableFuture<Void> each(Function<Walk, CompletableFuture<Boolean>> page) {
    CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
    for (Walk walk : walks) {
      all =
          all.thenCompose(done ->
              StepLoop.run(() ->
                  walk.slot() < endSlot()
                      ? page.apply(walk)
                      : CompletableFuture.completedFuture(false)));
    }
    return all;
  }

  private int endSlot() {
    return matching.end().slotBehind();
  }

  /** The names of one kind, by slot. */
  private abstract class Walk {
    private long looked;
    private long lookedBytes;

    /** Where the next page begins; {@link Slot#COUNT} if there is none. */
    abstract int slot();

    /** What is left of the next {@code size} names, if some have expired or are of another type. */
    abstract CompletableFuture<List<Bytes>> page(int size);

    /** Reads a page; whether the count asks for another. */
    CompletableFuture<Boolean> count() {
      int size = (int) Math.min(scan.wanted() + SPARE - looked, KvLimits.PAGE_RECORDS_MAX);
      long afterwards = looked + size;
      return page(size)
          .thenApply(names -> {
            take(names);
            looked = afterwards;
            if (hasEnough()) {
              matching.endAt(ScanPosition.at(Math.min(slot() + 1, Slot.COUNT)));
            }
            return !hasEnough();
          });
    }

    CompletableFuture<Boolean> finish() {
      return page(KvLimits.PAGE_RECORDS_MAX).thenAccept(this::take).thenApply(done -> true);
    }

    private boolean hasEnough() {
      return looked >= scan.wanted() || lookedBytes >= KvLimits.RANGE_BYTES_MAX;
    }

    private void take(List<Bytes> names) {
      int last = Slot.COUNT;
      for (Bytes name : names) {
        int slot = Slot.of(name);
        if (slot > last && hasEnough()) {
          matching.endAt(ScanPosition.at(slot));
        }
        if (slot >= endSlot()) {
          return;
        }
        last = slot;
        looked++;
        lookedBytes += name.length();
        if (scan.pattern().matches(name, account::steps)) {
          matching.add(name, slot);
        }
      }
    }
  }

  private final class ObjectWalk extends Walk {
    private final ObjectScan objects;

    ObjectWalk(GroupClient client) {
      SlotRange slots = new SlotRange(scan.from().slot(), Slot.COUNT);
      objects = new ObjectScan(client, groups, options, slots, scan.objectType());
    }

    @Override
    int slot() {
      return objects.hasNext() ? objects.firstSlot() : Slot.COUNT;
    }

    @Override
    CompletableFuture<List<Bytes>> page(int size) {
      return objects
          .next(size, endSlot())
          .whenComplete((names, failure) -> stale |= objects.isStale());
    }
  }

  private final class KeyWalk extends Walk {
    private Optional<ScanCursor> rest = Optional.of(ScanCursor.atSlot(scan.from().slot()));

    @Override
    int slot() {
      return rest.map(ScanCursor::firstSlot).orElse(Slot.COUNT);
    }

    @Override
    CompletableFuture<List<Bytes>> page(int size) {
      return read(size, true)
          .exceptionallyCompose(failure ->
              mayBeOfLevel(Futures.cause(failure))
                  ? read(size, false)
                  : CompletableFuture.failedFuture(failure))
          .thenApply(page -> {
            stale |= page.stale();
            rest = page.value().next();
            return page.value().records().stream().map(key -> key.id().name()).toList();
          });
    }

    /**
     * During a rolling upgrade, some nodes can only list keys with their versions. A node that has
     * just started does not know that yet, and refuses at once as unavailable.
     */
    private boolean mayBeOfLevel(Throwable refusal) {
      return refusal instanceof LevelTooLowException
          || refusal instanceof GroupUnavailableException && !options.deadline().passed();
    }

    private CompletableFuture<Replicated<ClusterScan.Page>> read(int size, boolean namesOnly) {
      Bytes prefix = scan.pattern().prefix();
      return ClusterScan.page(
          groups,
          new ClusterScan.Request(Bytes.EMPTY, prefix, rest, size, false, endSlot(), namesOnly),
          options);
    }
  }
}
