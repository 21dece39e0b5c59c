package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangeTarget;
import io.raftwood.change.ChangeType;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.redis.FollowCheckpoints;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Catalogues;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.kv.row.StoredRecord;
import io.raftwood.level.Feature;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.apply.WatchMark;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Removes all strings and objects of databases, for one command. A database keeps its object
 * counter, the marks of its receipts, its sweep, and its tables and trees unless {@link
 * #removeTablesAndTrees} comes first.
 */
public final class DatabaseFlush {
  /** So many rows are deleted one by one: thousands of range tombstones would slow every read. */
  private static final int SINGLE_ROWS_MAX = 10_000;

  private static final long SINGLE_BYTES_MAX = 8 << 20;

  /** What a deleted row takes in the batch beside its key. */
  private static final int ROW_OVERHEAD = 200;

  /** The rows of a key with an expiry, by which a page is sized. */
  private static final int ROWS_PER_KEY = 3;

  /** About 3,000 checkpoints; a follower has one in each group. */
  private static final long SPARED_BYTES_MAX = 1 << 20;

  private static final List<KeyRange> NAMES =
      List.of(RowKeys.keys(SlotRange.ALL), ObjectKeys.heads(SlotRange.ALL));

  /** The last range has the heads, the objects that wait for a purge, and all elements. */
  private static final List<KeyRange> CONTENT =
      List.of(
          Keyspace.KV.range(),
          Keyspace.KV_BY_NAME.range(),
          new KeyRange(ObjectKeys.heads(SlotRange.ALL).from(), Keyspace.ELEMENT.range().to()));

  /** With the trees' rows go their pending purges. */
  private static final List<KeyRange> TABLES_AND_TREES =
      List.of(
          new KeyRange(Keyspace.HASH.range().from(), Keyspace.SORTED_SET.range().to()),
          Keyspace.TREE.range(),
          new KeyRange(Keyspace.HASH_BY_NAME.range().from(), Keyspace.SET_BY_NAME.range().to()));

  private final ApplyContext group;
  private final FlushedKeys flushed;
  private final FlushedKeys unshared;
  private final Map<Bytes, RecordRow> spared = new TreeMap<>();
  private long rowsLeft = SINGLE_ROWS_MAX;
  private long bytesLeft = SINGLE_BYTES_MAX;

  /** After flush markers, no watcher is left for the deletion of each record. */
  private boolean reportsRecords = true;

  /** A flush that reports up to {@code eventsMax} keys one by one. */
  public DatabaseFlush(ApplyContext group, int eventsMax) {
    this.flushed = new FlushedKeys(eventsMax);
    this.unshared =
        eventsMax == KvLimits.FLUSH_EVENTS_MAX
            ? flushed
            : new FlushedKeys(KvLimits.FLUSH_EVENTS_MAX);
    this.group = group;
  }

  /**
   * For a flush of only database 0: keeps the {@link FollowCheckpoints}; false if they are too
   * many.
   */
  public boolean spareCheckpoints() {
    long bytes = 0;
    try (StorageCursor rows =
        group
            .batch()
            .scan(KeyRange.prefix(RowKeys.named(RecordId.key(FollowCheckpoints.PREFIX))))) {
      while (bytes <= SPARED_BYTES_MAX && rows.next()) {
        bytes += (long) ROW_OVERHEAD + rows.key().length() + rows.value().length();
        if (!ForeignRows.isForeign(group.ownership(), rows.key())) {
          spared.put(RowKeys.anyId(rows.key()).name(), new RecordRow(rows.value()));
        }
      }
    }
    group.budget().take(bytes);
    return bytes <= SPARED_BYTES_MAX;
  }

  /**
   * Removes the tables and trees of the database {@code number}, 1 to 15, and tells the watchers of
   * every kind that all is gone. {@link #run} must follow in the same command: it then removes the
   * whole expiry index, and needs no pages.
   */
  public void removeTablesAndTrees(int number) {
    ApplyContext database = Databases.in(number, group);
    database.changes().removedAll();
    reportsRecords = false;
    if (Catalogue.exists(database.batch())) {
      Consumer<KeyRange> deleter = range -> delete(database.batch(), range, true);
      Catalogues.clearTablesAndTrees(database.batch(), deleter);
      TABLES_AND_TREES.forEach(deleter);
    }
  }

  /**
   * Empties the database {@code number}.
   *
   * @return false if it has removed only a page of keys. Beside tables, each key has to leave their
   *     common expiry index by itself, so a large database must shrink first
   */
  public boolean run(int number) {
    ApplyContext database = Databases.in(number, group);
    if (!Catalogue.exists(database.batch())) {
      return true;
    }
    boolean besideTables = hasTables(database);
    // Pages report every key too, and might never shrink the database to the group's share.
    FlushedKeys lister = besideTables ? unshared : flushed;
    Optional<List<FlushedKeys.Key>> keys =
        lister.list(database, besideTables || (reportsRecords && WatchMark.isSet(group, number)));
    if (keys.isPresent()) {
      keys.get().forEach(key -> forget(database, key, besideTables));
    } else if (besideTables) {
      NAMES.forEach(names -> removePage(database, names));
      return false;
    } else {
      reportAll(database);
    }
    for (KeyRange range : CONTENT) {
      delete(database.batch(), range, keys.isPresent());
    }
    if (!besideTables) {
      delete(database.batch(), Keyspace.EXPIRY.range(), keys.isPresent());
    }
    Catalogues.clearKeys(database);
    new PoppedKeys(database.batch()).forgetAll(group.revision());
    spared.forEach((name, row) ->
        new StoredRecord(group.unwatched(), RecordId.key(name)).write(row, StoredObject::giveWay));
    return true;
  }

  private static boolean hasTables(ApplyContext database) {
    if (database.database() != 0) {
      // Below this level there are none, and looking would raise a script's price.
      return Feature.HTTP_DATABASES.isEnabledAt(database.level())
          && Catalogue.tableRecords(database.batch()).count() > 0;
    }
    try (StorageCursor tables =
        Catalogues.tables(database.asQuery()).scan(Catalogue.tablesBehind(Bytes.EMPTY))) {
      return tables.next();
    }
  }

  private void forget(ApplyContext database, FlushedKeys.Key key, boolean besideTables) {
    if (spared.containsKey(key.name())) {
      return;
    }
    if (besideTables && key.dueMillis() != 0) {
      database.batch().delete(RowKeys.expiry(key.dueMillis(), key.row()));
    }
    if (reportsRecords && key.type() == KeyEvent.STRING) {
      database
          .changes()
          .removed(
              StoredRecord.subject(RecordId.key(key.name())), ChangeType.DELETED, key.version());
    }
    database.changes().event(EventName.FLUSHED, key.type(), key.name());
  }

  /** See {@link io.raftwood.change.Change#isFlushMarker}. */
  private void reportAll(ApplyContext database) {
    if (Catalogue.totals(database.batch()).keys().count() > spared.size()) {
      database
          .changes()
          .removed(ChangeTarget.whole(ChangeKind.KEY, Bytes.EMPTY), ChangeType.DELETED, 0);
    }
    database.changes().event(EventName.FLUSHED, KeyEvent.STRING, Bytes.EMPTY);
  }

  private void delete(StorageBatch batch, KeyRange range, boolean mayBeSmall) {
    boolean forced = TestFault.RANGE_FLUSHES.active() && group.revision() % 2 == 0;
    if (!mayBeSmall || forced || !deleteEach(batch, range)) {
      batch.deleteRange(range);
    }
  }

  private boolean deleteEach(StorageBatch batch, KeyRange range) {
    try (StorageCursor rows = batch.scan(range)) {
      while (hasRowsLeft() && rows.next()) {
        take(1, rows.key().length() + (long) rows.value().length());
        batch.delete(rows.key());
      }
    }
    return hasRowsLeft();
  }

  /** Removes foreign keys too, or each page would have to pass them again. */
  private void removePage(ApplyContext database, KeyRange names) {
    try (StorageCursor rows = database.batch().scan(names)) {
      while (hasRowsLeft() && rows.next()) {
        Bytes row = rows.key();
        ApplyContext context =
            ForeignRows.isForeign(database.ownership(), row) ? database.unwatched() : database;
        if (ObjectKeys.isHead(row)) {
          new StoredObject(context.unwatched(), ObjectKeys.name(row)).dropForGood();
          context
              .changes()
              .event(
                  EventName.FLUSHED,
                  ObjectRow.decode(rows.value()).type().number(),
                  ObjectKeys.name(row));
          take(ROWS_PER_KEY, row.length());
        } else if (!spared.containsKey(RowKeys.recordId(row).name())) {
          StoredRecord string = StoredRecord.withoutValue(context, RowKeys.recordId(row));
          string.remove();
          string.liveAt(group.clockMillis()).ifPresent(live -> string.report(EventName.FLUSHED));
          take(ROWS_PER_KEY, row.length() + (long) string.row().orElseThrow().encoded().length());
        }
      }
    }
  }

  private boolean hasRowsLeft() {
    return rowsLeft > 0 && bytesLeft > 0;
  }

  private void take(int rows, long bytes) {
    rowsLeft -= rows;
    bytesLeft -= bytes;
    group.budget().take((long) rows * ROW_OVERHEAD + bytes);
  }
}
