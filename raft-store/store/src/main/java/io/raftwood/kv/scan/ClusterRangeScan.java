package io.raftwood.kv.scan;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.Folders;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult.Ranged;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordKind;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * One page of names in order over the whole cluster. Slots spread the names over all groups, so
 * each is asked for its part, with the options' consistency, and the parts are merged. Nothing
 * blocks.
 *
 * <p>{@link Replicated#appliedIndex} of the reply is the group's if there is one only, else
 * negative; it is stale if any reply was.
 */
public final class ClusterRangeScan {
  /** Records requested beyond a group's share, so that a second query is rare. */
  private static final int SPARE = 8;

  private final KvGroups groups;
  private final Request request;
  private final RequestOptions options;
  private final List<RangePart> parts;
  private final List<Named> records = new ArrayList<>();
  private long bytes;
  private int share;

  private ClusterRangeScan(KvGroups groups, Request request, RequestOptions options) {
    this.groups = groups;
    this.request = request;
    this.options = options;
    this.parts =
        Shard.of(groups, request.table()).stream()
            .map(shard -> new RangePart(shard.name(), request))
            .toList();
    // A folder usually has records in every group.
    this.share =
        parts.size() <= 1 || request.folders().isPresent()
            ? request.limit()
            : Math.min(request.limit(), request.limit() * 3 / (2 * parts.size()) + SPARE);
  }

  /**
   * A range request.
   *
   * @param table of whatever kind, an unknown one has no records; empty = keys
   * @param names from where to where
   * @param reverse from the last name to the first
   * @param limit most records of the page, 1..{@link KvLimits#PAGE_RECORDS_MAX}
   * @param withValues whether values are wanted
   * @param folders as in {@link KvQuery.Range}
   */
  public record Request(
      Bytes table,
      NameRange names,
      boolean reverse,
      int limit,
      boolean withValues,
      Optional<Folders> folders) {
    public Request(Bytes table, NameRange names, boolean reverse, int limit, boolean withValues) {
      this(table, names, reverse, limit, withValues, Optional.empty());
    }

    boolean isBefore(Bytes name, Bytes other) {
      return reverse ? name.compareTo(other) > 0 : name.compareTo(other) < 0;
    }

    /** The request for the remainder after the record or folder {@code last}. */
    public Request behind(Bytes last) {
      NameRange rest =
          folders.map(cut -> cut.behind(names, last)).orElseGet(() -> names.behind(last, reverse));
      return new Request(table, rest.intersect(names), reverse, limit, withValues, folders);
    }
  }

  /** A record with its kind, which only its group knows. */
  public record Named(RecordKind kind, Ranged record) {}

  /**
   * A page.
   *
   * @param records may be fewer than asked for, even none, before the end
   * @param last the name to go on behind ({@link Request#behind}); empty = nothing follows
   */
  public record Page(List<Named> records, Optional<Bytes> last) {}

  /** Reads one page; fails as {@link KvGroups#query}. */
  public static CompletableFuture<Replicated<Page>> page(
      KvGroups groups, Request request, RequestOptions options) {
    return groups.replanning(
        options, planned -> new ClusterRangeScan(groups, request, planned).run());
  }

  private CompletableFuture<Replicated<Page>> run() {
    if (parts.isEmpty()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException("this node does not know the cluster map yet"));
    }
    return StepLoop.run(this::round).thenApply(done -> reply());
  }

  /** Refills all exhausted parts in parallel and merges; returns whether to repeat. */
  private CompletableFuture<Boolean> round() {
    if (options.deadline().passed()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException("the deadline passed before the range scan was complete"));
    }
    int limit = share;
    share = request.limit();
    return CompletableFuture.allOf(
            parts.stream()
                .filter(RangePart::isDry)
                .map(part -> part.ask(groups, limit, options))
                .toArray(CompletableFuture<?>[]::new))
        .thenApply(replied -> merge());
  }

  /**
   * Takes records as long as it is known which comes next; returns whether a part must be asked
   * again.
   */
  private boolean merge() {
    while (!isFull()) {
      Optional<Bytes> first = firstName();
      for (RangePart part : parts) {
        if (part.isDry() && (first.isEmpty() || !part.hasPassed(first.get()))) {
          return true;
        }
      }
      if (first.isEmpty()) {
        return false;
      }
      take(first.get());
    }
    return false;
  }

  private Optional<Bytes> firstName() {
    Optional<Bytes> first = Optional.empty();
    for (RangePart part : parts) {
      if (part.hasNext() && (first.isEmpty() || request.isBefore(part.nextName(), first.get()))) {
        first = Optional.of(part.nextName());
      }
    }
    return first;
  }

  /**
   * Takes a folder once. Two records have one name if their table has two kinds; they share a page,
   * because the next one begins behind the name.
   */
  private void take(Bytes name) {
    boolean folder = request.folders().isPresent() && request.folders().get().of(name).isPresent();
    for (RangePart part : parts) {
      if (part.hasNext() && part.nextName().equals(name)) {
        Named next = part.next();
        if (!folder || records.isEmpty() || !lastName().equals(name)) {
          records.add(next);
          bytes += next.record().bytes();
        }
      }
    }
  }

  private Bytes lastName() {
    return records.getLast().record().name();
  }

  private boolean isFull() {
    return records.size() >= request.limit() || bytes >= KvLimits.RANGE_BYTES_MAX;
  }

  private Replicated<Page> reply() {
    boolean more = parts.stream().anyMatch(part -> part.hasNext() || part.isDry());
    Optional<Bytes> last = more ? Optional.of(lastName()) : Optional.empty();
    return new Replicated<>(
        new Page(records, last),
        parts.size() == 1 ? parts.get(0).appliedIndex() : -1,
        parts.stream().anyMatch(RangePart::isStale));
  }
}
