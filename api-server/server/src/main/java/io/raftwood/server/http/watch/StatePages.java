package io.raftwood.server.http.watch;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Change;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeTarget;
import io.raftwood.change.ChangeType;
import io.raftwood.kv.DatabasePayload;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.Ranged;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordKind;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.tree.TreeQueryCodec;
import io.raftwood.tree.TreeResultCodec;
import io.raftwood.tree.model.TreeEntry;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import io.raftwood.watch.ChangeFeed;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The reader of a group's initial state, in pages that resume at an {@link InitialStateCursor}.
 * Each page is a point-in-time read; the next one may see a later state. Nothing blocks.
 */
final class StatePages {
  private final ChangeFeed feed;
  private final ChangeFilter filter;
  private final boolean withValues;

  StatePages(ChangeFeed feed, ChangeFilter filter, boolean withValues) {
    this.feed = feed;
    this.filter = filter;
    this.withValues = withValues;
  }

  /**
   * A page of the initial state.
   *
   * @param records as if they had just been put; may be empty even before the last page
   * @param upTo where to resume; empty = the group is done
   * @param place the position of the read: earlier changes are in the page, later ones are not;
   *     empty = nothing was read
   */
  record Page(
      List<Change> records, Optional<InitialStateCursor> upTo, Optional<ChangePosition> place) {}

  /** The page behind {@code from}; fails as {@link ChangeFeed#query}. */
  CompletableFuture<Page> behind(InitialStateCursor from, int limit) {
    switch (from.part()) {
      case KEYS:
        return filter.table().isEmpty() && filter.kinds().contains(ChangeKind.KEY)
            ? records(from, RecordKind.KEY, limit)
            : nothing(from.nextPart());
      case TABLES:
        return wantsTables() ? tables(from, limit) : nothing(from.nextPart());
      default:
        return filter.kinds().contains(ChangeKind.TREE)
            ? trees(from, limit)
            : nothing(Optional.empty());
    }
  }

  private boolean wantsTables() {
    return filter.kinds().contains(ChangeKind.HASH_FIELD)
        || filter.kinds().contains(ChangeKind.SET_MEMBER)
        || filter.kinds().contains(ChangeKind.SORTED_SET_MEMBER);
  }

  private static CompletableFuture<Page> nothing(Optional<InitialStateCursor> upTo) {
    return CompletableFuture.completedFuture(new Page(List.of(), upTo, Optional.empty()));
  }

  private CompletableFuture<Page> tables(InitialStateCursor from, int limit) {
    KvQuery query =
        from.whole()
            ? new KvQuery.CountTables(from.table(), 1)
            : new KvQuery.CountTable(from.table());
    if (filter.table().isPresent()) {
      if (from.whole() && !from.table().isEmpty()) {
        return nothing(from.nextPart());
      }
      query = new KvQuery.CountTable(filter.table().get());
    }
    return ask(from, query).thenCompose(found -> table(from, found, limit));
  }

  /**
   * The records of the table that was found. A new table first gets an empty page: otherwise tables
   * that sort before it and are created during the lookup would be missed.
   */
  private CompletableFuture<Page> table(
      InitialStateCursor from, Moment<KvResult> found, int limit) {
    boolean none = !(found.value() instanceof KvResult.Tables tables) || tables.tables().isEmpty();
    if (none) {
      // The rest of the table being read was deleted; other tables may follow.
      boolean others = !from.whole() && filter.table().isEmpty();
      Optional<InitialStateCursor> next =
          others ? Optional.of(from.behindTable()) : from.nextPart();
      return empty(next, found.place());
    }
    KvResult.TableStats table = ((KvResult.Tables) found.value()).tables().get(0);
    if (!filter.kinds().contains(kind(table.kind()))) {
      return empty(Optional.of(from.in(table.table()).behindTable()), found.place());
    }
    return table.table().equals(from.table())
        ? records(from, table.kind(), limit)
        : empty(Optional.of(from.in(table.table())), found.place());
  }

  private CompletableFuture<Page> records(InitialStateCursor from, RecordKind kind, int limit) {
    NameRange rest =
        from.name().isEmpty()
            ? names()
            : NameRange.ALL.behind(from.name(), false).intersect(names());
    KvQuery query = new KvQuery.Range(kind, from.table(), rest, false, limit, withValues);
    return ask(from, query)
        .thenApply(found -> {
          if (!(found.value() instanceof KvResult.Range range)) {
            // The table was dropped and made anew with another kind: look again.
            return new Page(List.of(), Optional.of(from), Optional.of(found.place()));
          }
          Optional<InitialStateCursor> next =
              range.last().isPresent()
                  ? range.last().map(from::behind)
                  : kind.inTable() ? Optional.of(from.behindTable()) : from.nextPart();
          return new Page(
              range.records().stream()
                  .map(record -> put(kind(kind), from.table(), record, found.place()))
                  .toList(),
              next,
              Optional.of(found.place()));
        });
  }

  private NameRange names() {
    return filter.exact()
        ? new NameRange(filter.name(), Optional.of(filter.name().concat(Bytes.of(0))))
        : NameRange.prefix(filter.name());
  }

  private static Change put(ChangeKind kind, Bytes table, Ranged record, ChangePosition place) {
    int bytes = record.value().map(Bytes::length).orElse(0);
    return new Change(
        ChangeType.PUT,
        kind,
        table,
        record.name(),
        record.version(),
        record.value(),
        bytes,
        record.millisLeft(),
        0,
        place,
        false);
  }

  private static ChangeKind kind(RecordKind kind) {
    return ChangeKind.of(kind.number());
  }

  private CompletableFuture<Page> trees(InitialStateCursor from, int limit) {
    if (!from.whole()) {
      return entries(from, limit);
    }
    if (filter.table().isPresent()) {
      return from.table().isEmpty()
          ? entries(from.in(filter.table().get()), limit)
          : nothing(Optional.empty());
    }
    return askTrees(from, new TreeQuery.ListTrees(from.table(), 1))
        .thenCompose(found -> {
          List<TreeId> trees = ((TreeResult.Trees) found.value()).trees();
          return trees.isEmpty()
              ? empty(Optional.empty(), found.place())
              : empty(Optional.of(from.in(trees.get(0).name())), found.place());
        });
  }

  private CompletableFuture<Page> entries(InitialStateCursor from, int limit) {
    Bytes start = from.name().isEmpty() ? before(filter.name()) : from.name();
    TreeQuery query =
        new TreeQuery.Range(new TreeId(from.table()), start, Bytes.EMPTY, limit, false);
    return askTrees(from, query)
        .thenApply(found -> {
          if (!(found.value() instanceof TreeResult.Page page)) {
            return new Page(List.of(), Optional.of(from.behindTable()), Optional.of(found.place()));
          }
          List<TreeEntry> entries = page.entries();
          boolean more = page.more() && !isBehind(entries.getLast().key(), filter.name());
          return new Page(
              entries.stream()
                  .filter(entry -> isWanted(from.table(), entry.key()))
                  .map(entry -> put(from.table(), entry, found.place()))
                  .toList(),
              Optional.of(more ? from.behind(entries.getLast().key()) : from.behindTable()),
              Optional.of(found.place()));
        });
  }

  private boolean isWanted(Bytes tree, Bytes key) {
    return filter.takes(new ChangeTarget(ChangeKind.TREE, tree, key, filter.database()));
  }

  /** A key shortly before {@code name}: the start of a tree range is exclusive. */
  private static Bytes before(Bytes name) {
    if (name.isEmpty()) {
      return name;
    }
    Bytes head = name.slice(0, name.length() - 1);
    int last = name.at(name.length() - 1);
    boolean isLong = name.length() + 2 > TreeLimits.KEY_BYTES_MAX;
    if (last == 0) {
      return head;
    }
    return head.concat(isLong ? Bytes.of(last - 1) : Bytes.of(last - 1, 0xff, 0xff));
  }

  /** Whether nothing behind {@code key} can begin with {@code prefix}. */
  private static boolean isBehind(Bytes key, Bytes prefix) {
    return key.compareTo(prefix) > 0 && !key.startsWith(prefix);
  }

  private Change put(Bytes tree, TreeEntry entry, ChangePosition place) {
    Optional<Bytes> value = withValues ? Optional.of(entry.value()) : Optional.empty();
    return new Change(
        ChangeType.PUT,
        ChangeKind.TREE,
        tree,
        entry.key(),
        0,
        value,
        entry.value().length(),
        0,
        0,
        place,
        false);
  }

  /** A query's result, and the position at which it was read. */
  private record Moment<T>(T value, ChangePosition place) {}

  private CompletableFuture<ChangeFeed.Placed> ask(
      InitialStateCursor from, Family family, Bytes query) {
    return feed.query(
        from.group(), DatabasePayload.wrap(filter.database(), new Query(family.id(), query)));
  }

  private CompletableFuture<Moment<KvResult>> ask(InitialStateCursor from, KvQuery query) {
    return ask(from, Family.KV, KvQueryCodec.encode(query))
        .thenApply(found -> new Moment<>(KvResultCodec.decode(found.result()), place(from, found)));
  }

  private CompletableFuture<Moment<TreeResult>> askTrees(InitialStateCursor from, TreeQuery query) {
    return ask(from, Family.TREE, TreeQueryCodec.encode(query))
        .thenApply(
            found -> new Moment<>(TreeResultCodec.decode(found.result()), place(from, found)));
  }

  /**
   * A replica that disagrees with the map about a split has too many records or too few. Its page
   * counts as outdated, so that it is read again.
   */
  private ChangePosition place(InitialStateCursor from, ChangeFeed.Placed found) {
    return feed.map().orElseThrow().agreesWith(from.group(), found.slotEpoch())
        ? found.place()
        : ChangePosition.FIRST;
  }

  private static CompletableFuture<Page> empty(
      Optional<InitialStateCursor> upTo, ChangePosition place) {
    return CompletableFuture.completedFuture(new Page(List.of(), upTo, Optional.of(place)));
  }
}
