package io.raftwood.kv.scan;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.Listed;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * One page of a scan over the whole cluster: records by slot, then name, each group asked with the
 * options' consistency. Each page goes on behind the last record of the one before, so records that
 * exist throughout a scan are on exactly one page, whatever is written meanwhile.
 *
 * <p>Asks group after group, or under hash tags merges the keys of all, on the threads that
 * complete the queries; nothing blocks. {@link Replicated#appliedIndex} of the reply is that of the
 * last one if one group was asked, else negative; it is stale if any reply was.
 */
public final class ClusterScan {
  /** No further group is queried at this page size: its own page may add the full limit. */
  private static final long ENOUGH_BYTES = 1 << 20;

  private final KvGroups groups;
  private final Request request;
  private final RequestOptions options;
  private final Freshness replies = new Freshness();
  private final List<Shard> shards;
  private final Iterator<Shard> rest;
  private final List<Listed> records = new ArrayList<>();
  private Optional<ScanCursor> next;
  private long bytes;

  private ClusterScan(KvGroups groups, Request request, RequestOptions options) {
    this.groups = groups;
    this.request = request;
    this.options = options;
    ScanCursor from = request.from().orElse(ScanCursor.START);
    this.shards = Shard.of(groups, request.table());
    this.rest =
        shards.stream()
            .filter(shard -> shard.slots().to() > from.firstSlot())
            .filter(shard -> shard.slots().from() < request.endSlot())
            .iterator();
    this.next = Optional.of(from);
  }

  /**
   * A scan request.
   *
   * @param table empty = keys
   * @param prefix what the names begin with; may be empty
   * @param from empty = the beginning
   * @param size most records of the page, 1..{@link KvLimits#PAGE_RECORDS_MAX}
   * @param withValues whether values are wanted
   * @param endSlot the slot before which a scan of keys ends; below {@link Slot#COUNT} from level 6
   * @param namesOnly see {@link KvQuery.Scan}
   */
  public record Request(
      Bytes table,
      Bytes prefix,
      Optional<ScanCursor> from,
      int size,
      boolean withValues,
      int endSlot,
      boolean namesOnly) {
    /** A scan up to the last slot. */
    public Request(
        Bytes table, Bytes prefix, Optional<ScanCursor> from, int size, boolean withValues) {
      this(table, prefix, from, size, withValues, Slot.COUNT, false);
    }

    private Optional<Bytes> end() {
      return endSlot < Slot.COUNT
          ? Optional.of(ScanCursor.atSlot(endSlot).place())
          : Optional.empty();
    }
  }

  /**
   * A page.
   *
   * @param records may be fewer than asked for, even none, before the end
   * @param next where to resume; empty = nothing follows
   */
  public record Page(List<Listed> records, Optional<ScanCursor> next) {}

  /** Reads one page; fails as {@link KvGroups#query}. */
  public static CompletableFuture<Replicated<Page>> page(
      KvGroups groups, Request request, RequestOptions options) {
    return groups.replanning(options, planned -> new ClusterScan(groups, request, planned).run());
  }

  private CompletableFuture<Replicated<Page>> run() {
    if (shards.isEmpty()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException("this node does not know the cluster map yet"));
    }
    boolean overlapping = shards.size() > 1 && shards.get(0).slots().equals(SlotRange.ALL);
    return (overlapping ? merge() : StepLoop.run(this::step))
        .thenApply(done -> replies.together(new Page(List.copyOf(records), next)));
  }

  private CompletableFuture<Void> merge() {
    ScanCursor from = next.orElseThrow();
    Bytes place = (from.place().isEmpty() ? ScanCursor.atSlot(from.slot()) : from).place();
    return MergedPage.read(shards, from.firstSlot(), request.size(), new Keys(place))
        .thenAccept(page -> {
          records.addAll(page.items());
          next = page.last().map(last -> new ScanCursor(0, last));
        });
  }

  private CompletableFuture<Boolean> step() {
    Shard shard = rest.next();
    ScanCursor from = next.orElseThrow();
    return ask(shard, from.place(), Optional.empty())
        .thenApply(page -> take(shard.slots(), from.slot(), page));
  }

  private CompletableFuture<KvResult.Page> ask(Shard shard, Bytes after, Optional<Bytes> before) {
    KvQuery query =
        new KvQuery.Scan(
            request.table(),
            request.prefix(),
            after.isEmpty() ? Optional.empty() : Optional.of(after),
            request.size() - records.size(),
            request.withValues(),
            before.or(request::end),
            request.namesOnly());
    return replies
        .of(shard.name(), options, () -> groups.query(shard.name(), query, options))
        .thenApply(KvResult.Page.class::cast);
  }

  /**
   * Takes one group's page; returns whether the next group is to be asked. The page can begin
   * before {@code firstSlot} if the cursor is from a cluster with other groups, and end in rows
   * that a split has left behind.
   */
  private boolean take(SlotRange slots, int firstSlot, KvResult.Page page) {
    for (Listed record : page.records()) {
      if (firstSlot <= slots.from() || record.id().slot() >= firstSlot) {
        records.add(record);
        bytes += record.bytes();
      }
    }
    Optional<Bytes> last = page.last().filter(place -> ScanCursor.slotOf(place) < slots.to());
    if (last.isPresent()) {
      next =
          last.map(place ->
              ScanCursor.slotOf(place) < firstSlot
                  ? ScanCursor.atSlot(place.at(0), firstSlot)
                  : new ScanCursor(slots.from(), place));
      return false;
    }
    if (!rest.hasNext()) {
      next = Optional.empty();
      return false;
    }
    next = Optional.of(new ScanCursor(slots.to(), Bytes.EMPTY));
    return records.size() < request.size() && bytes < ENOUGH_BYTES;
  }

  /** The keys behind a place. */
  private final class Keys implements MergedPage.Source<Listed> {
    private final Bytes after;

    Keys(Bytes after) {
      this.after = after;
    }

    @Override
    public CompletableFuture<MergedPage.Part<Listed>> read(Shard shard, Optional<Bytes> last) {
      return ask(shard, after, last.map(place -> place.concat(Bytes.of(0))))
          .thenApply(page -> new MergedPage.Part<>(page.records(), page.last()));
    }

    @Override
    public Bytes name(Listed key) {
      return key.id().name();
    }

    @Override
    public int bytes(Listed key) {
      return key.bytes();
    }
  }
}
