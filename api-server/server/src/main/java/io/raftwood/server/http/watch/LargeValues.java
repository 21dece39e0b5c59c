package io.raftwood.server.http.watch;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheId;
import io.raftwood.cache.CachePayload;
import io.raftwood.cache.CacheQuery;
import io.raftwood.cache.CacheQueryCodec;
import io.raftwood.cache.CacheResult;
import io.raftwood.cache.CacheResultCodec;
import io.raftwood.change.Change;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangePosition;
import io.raftwood.kv.DatabasePayload;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.tree.TreeQueryCodec;
import io.raftwood.tree.TreeResultCodec;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import io.raftwood.watch.ChangeFeed;
import io.raftwood.watch.WatchedGroups;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Reads values that are too large to be kept with their changes. Thread-safe. */
final class LargeValues {
  private final ChangeFeed feed;
  private final int database;
  private final boolean wanted;

  /** Reads nothing unless values are {@code wanted}. */
  LargeValues(ChangeFeed feed, int database, boolean wanted) {
    this.feed = feed;
    this.database = database;
    this.wanted = wanted;
  }

  /** Whether the value of {@code change} has to be read. */
  boolean isNeededFor(Change change) {
    return wanted && change.type().isPut() && change.valueApart() && change.value().isEmpty();
  }

  /** What the value of {@code change} takes in memory, as it is and in base64. */
  static long memoryBytes(Change change) {
    return change.valueBytes() * 7L / 3;
  }

  /**
   * The change with its value; without one if the record has changed since: a later change follows
   * then. Empty if the replicas have not caught up yet.
   */
  CompletableFuture<Optional<Change>> read(String group, Change change) {
    return read(group, change.next(), change);
  }

  /** The record has not changed before {@code from}. A split may have moved it since. */
  private CompletableFuture<Optional<Change>> read(
      String group, ChangePosition from, Change change) {
    WatchedGroups map = feed.map().orElseThrow();
    Optional<String> child =
        map.of(same(change)).stream().findFirst().flatMap(owner -> map.childToward(group, owner));
    if (child.isPresent()) {
      ChangePosition split = map.originOf(child.get()).orElseThrow().place();
      return unlessChanged(group, from, split, change, () -> read(child.get(), split, change));
    }
    return feed.query(group, query(change))
        .thenCompose(found ->
            found.place().compareTo(from) < 0 || found.slotEpoch() > map.slotEpoch()
                ? CompletableFuture.completedFuture(Optional.empty())
                : unlessChanged(group, from, found.place(), change, () -> filled(change, found)));
  }

  /**
   * Only the change feed shows whether the value read belongs to this write: versions restart at 1,
   * a restore brings its own mod-revisions, and the cache has neither.
   */
  private CompletableFuture<Optional<Change>> unlessChanged(
      String group,
      ChangePosition from,
      ChangePosition until,
      Change change,
      Supplier<CompletableFuture<Optional<Change>>> withValue) {
    return feed.hasChanged(group, same(change), from, until)
        .handle((changed, failure) -> {
          if (failure != null) {
            return CompletableFuture.completedFuture(Optional.<Change>empty());
          }
          return changed ? CompletableFuture.completedFuture(Optional.of(change)) : withValue.get();
        })
        .thenCompose(next -> next);
  }

  private static CompletableFuture<Optional<Change>> filled(
      Change change, ChangeFeed.Placed found) {
    return CompletableFuture.completedFuture(
        Optional.of(change.withValue(value(change, found.result()))));
  }

  private ChangeFilter same(Change change) {
    return ChangeFilter.exact(Set.of(change.kind()), Optional.of(change.table()), change.name())
        .in(database);
  }

  private Query query(Change change) {
    switch (change.kind()) {
      case KEY:
        return record(RecordId.key(change.name()));
      case HASH_FIELD:
        return record(RecordId.field(change.table(), change.name()));
      case TREE:
        TreeQuery get = new TreeQuery.Get(new TreeId(change.table()), change.name());
        return DatabasePayload.wrap(
            database, new Query(Family.TREE.id(), TreeQueryCodec.encode(get)));
      case CACHE:
        CacheQuery cached = new CacheQuery.Get(new CacheId(change.table(), change.name()));
        return new Query(
            Family.CACHE.id(), new CachePayload(database, CacheQueryCodec.encode(cached)).encode());
      default:
        throw new IllegalStateException("no long value: " + change.kind());
    }
  }

  private Query record(RecordId id) {
    return DatabasePayload.wrap(
        database, new Query(Family.KV.id(), KvQueryCodec.encode(new KvQuery.Get(id))));
  }

  private static Optional<Bytes> value(Change change, Bytes result) {
    switch (change.kind()) {
      case TREE:
        return TreeResultCodec.decode(result) instanceof TreeResult.Found found
            ? Optional.of(found.value())
            : Optional.empty();
      case CACHE:
        return CacheResultCodec.decode(result) instanceof CacheResult.Found found
            ? Optional.of(found.value())
            : Optional.empty();
      default:
        KvResult read = KvResultCodec.decode(result);
        KvResult record = read instanceof KvResult.Expiring expiring ? expiring.record() : read;
        return record instanceof KvResult.Found found
            ? Optional.of(found.value())
            : Optional.empty();
    }
  }
}
