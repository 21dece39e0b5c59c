package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvResult.Listed;
import io.raftwood.kv.scan.ClusterScan;
import io.raftwood.kv.scan.ScanCursor;
import io.raftwood.kv.scan.StepLoop;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.Slot;
import io.raftwood.raft.SlotRange;
import io.raftwood.raft.WorkAccount;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.ScanPosition;
import io.raftwood.redis.ScannedNames;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * One step of {@code SCAN}: whole slots, unless one has too many names for a reply. First the keys,
 * then the objects of the same slots. For one command.
 */
final class SlotScan {
  /** The extra keys read beyond the count, to see whether the last slot has ended. */
  private static final int SPARE = 10;

  private final KvGroups groups;
  private final RedisListing.Scan scan;
  private final RequestOptions options;
  private final ScannedNames matching;
  private final WorkAccount account = WorkAccount.of(WorkAccount.QUERY_MAX);
  private Optional<ScanCursor> rest;
  private boolean stale;
  private int looked;
  private long lookedBytes;
  private int slot;

  private SlotScan(
      KvGroups groups, RedisListing.Scan scan, RequestOptions options, LongConsumer memory) {
    this.matching = new ScannedNames(scan.from(), memory);
    this.groups = groups;
    this.scan = scan;
    this.options = options;
    this.slot = scan.from().slot();
    this.rest = Optional.of(ScanCursor.atSlot(slot));
  }

  /** Fails as {@link KvGroups#query}. */
  static CompletableFuture<Replicated<RedisReply>> scan(
      GroupClient client,
      KvGroups groups,
      RedisListing.Scan scan,
      RequestOptions options,
      LongConsumer memory) {
    SlotScan step = new SlotScan(groups, scan, options, memory);
    CompletableFuture<Void> keys =
        scan.listsStrings() ? StepLoop.run(step::page) : CompletableFuture.completedFuture(null);
    return keys.thenCompose(
            done ->
                scan.listsObjects()
                    ? step.objects(client)
                    : CompletableFuture.completedFuture(null))
        .thenApply(done -> new Replicated<>(step.matching.reply(), -1, step.stale));
  }

  private CompletableFuture<Boolean> page() {
    // The first page should suffice; a slot that it did not finish may be large.
    long size = looked == 0 ? scan.wanted() + SPARE : KvLimits.PAGE_RECORDS_MAX;
    ClusterScan.Request page =
        new ClusterScan.Request(
            Bytes.EMPTY,
            scan.pattern().prefix(),
            rest,
            (int) Math.min(size, KvLimits.PAGE_RECORDS_MAX),
            false);
    return ClusterScan.page(groups, page, options).thenApply(this::take);
  }

  /** Takes a page; whether the step goes on. */
  private boolean take(Replicated<ClusterScan.Page> page) {
    stale |= page.stale();
    for (Listed key : page.value().records()) {
      if (!take(key.id().name())) {
        return false;
      }
    }
    rest = page.value().next();
    return rest.isPresent();
  }

  /** Takes the next name by slot; false if the next step begins there. */
  private boolean take(Bytes name) {
    int next = Slot.of(name);
    if (next != slot && (looked >= scan.wanted() || lookedBytes >= KvLimits.RANGE_BYTES_MAX)) {
      matching.endAt(ScanPosition.at(next));
    }
    if (next >= matching.end().slotBehind()) {
      return false;
    }
    slot = next;
    looked++;
    lookedBytes += name.length();
    if (scan.pattern().matches(name, account::steps)) {
      matching.add(name, next);
    }
    return true;
  }

  private CompletableFuture<Void> objects(GroupClient client) {
    slot = scan.from().slot();
    looked = 0;
    lookedBytes = 0;
    SlotRange slots = new SlotRange(slot, matching.end().slotBehind());
    ObjectScan walk = new ObjectScan(client, groups, options, slots, scan.objectType());
    return StepLoop.run(() -> walk.next().thenApply(names -> takeAll(names) && walk.hasNext()))
        .thenRun(() -> stale |= walk.isStale());
  }

  private boolean takeAll(List<Bytes> names) {
    return names.stream().allMatch(this::take);
  }
}
