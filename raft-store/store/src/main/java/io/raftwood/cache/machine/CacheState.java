package io.raftwood.cache.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheId;
import io.raftwood.cache.WritePosition;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.EntryBudget;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import java.util.Optional;

/**
 * The rows of the cache within one command: every record together with its position in the order of
 * writes, its expiry, and the statistics. Names are those of the command's database, but eviction
 * and purges reach all databases. Ended by {@link #save}.
 */
final class CacheState {
  /** Smaller rows are not charged: within one log entry they add up to a few MiB at most. */
  private static final int LONG_ROW_BYTES = 4 << 10;

  private static final long CLEARED_BYTES_MAX = 8 << 20;

  /** A whole name may not fit into a result. Any prefix of it will do as a lower bound. */
  private static final int CURSOR_BYTES_MAX = 1024;

  private final ApplyContext context;
  private final int database;
  private final StorageBatch batch;
  private final Optional<EntryBudget> budget;

  private final long revision;
  private final long clockMillis;
  private final CacheStats before;
  private CacheStats figures;
  private int parts;

  CacheState(ApplyContext context, int database) {
    this.context = context;
    this.database = database;
    this.batch = context.batch();
    this.budget =
        Optional.of(context.budget())
            .filter(any -> Feature.LOOKUP_BUDGET.isEnabledAt(context.level()));

    this.revision = context.revision();
    this.clockMillis = context.clockMillis();
    this.before = CacheStats.read(batch);
    this.figures = before;
  }

  long clockMillis() {
    return clockMillis;
  }

  CacheStats figures() {
    return figures;
  }

  void setBudget(long bytes) {
    figures = figures.withBudget(bytes);
  }

  void save() {
    if (!figures.equals(before)) {
      batch.put(CacheRowKeys.FIGURES, figures.encode());
    }
  }

  /** The name's row unless it has expired. */
  Optional<NameRow> live(Bytes name) {
    Optional<NameRow> row = row(database, name);
    int bytes = row.map(found -> found.value().length()).orElse(0);
    if (bytes > LONG_ROW_BYTES) {
      budget.ifPresent(shared -> shared.takeLookup(CacheRowKeys.name(database, name), bytes));
    }
    return row.filter(found -> found.liveAt(clockMillis));
  }

  private Optional<NameRow> row(int in, Bytes name) {
    return batch.get(CacheRowKeys.name(in, name)).map(NameRow::decode);
  }

  private CacheReports reports(int in) {
    return new CacheReports(
        in == 0 ? context.changes() : context.changes().inDatabase(in), clockMillis);
  }

  Optional<FieldRow> field(NameRow table, Bytes field) {
    return batch.get(CacheRowKeys.field(table.generation(), field)).map(FieldRow::decode);
  }

  /** Stores a plain key under a name that is free; it must fit the budget. */
  void putPlain(Bytes name, Bytes value, long expiryMillis) {
    NameRow row = NameRow.plain(expiryMillis, nextPlace(), value);
    batch.put(CacheRowKeys.name(database, name), row.encode());
    batch.put(
        CacheRowKeys.order(row.place()), new OrderRow(database, CacheId.key(name), 0).encode());
    addExpiry(name, expiryMillis);
    reports(database).put(name, row);
    figures = figures.plus(CacheStats.bytesOfPlain(name.length(), value.length()), 1);
  }

  /** Stores a field, creating its hash if necessary; it must fit the budget. */
  void putField(CacheId id, Bytes value) {
    Bytes name = id.table();
    Optional<NameRow> found = live(name);
    if (found.isEmpty()) {
      remove(database, name);
      figures = figures.plus(CacheStats.bytesOfTable(name.length()), 0);
    }
    NameRow table = found.orElseGet(() -> NameRow.table(0, revision, 0));
    Optional<FieldRow> replaced = field(table, id.key());
    replaced.ifPresent(row -> forgetField(table.generation(), id.key(), row));
    FieldRow row = new FieldRow(name.length(), nextPlace(), value);
    batch.put(CacheRowKeys.field(table.generation(), id.key()), row.encode());
    batch.put(
        CacheRowKeys.order(row.place()), new OrderRow(database, id, table.generation()).encode());
    reports(database).put(id, value);
    figures = figures.plus(bytesOf(id.key(), row), 1);
    if (replaced.isEmpty()) {
      batch.put(CacheRowKeys.name(database, name), table.withFields(table.fields() + 1).encode());
    }
  }

  /** Gives a plain key or hash another expiry. */
  void setExpiry(Bytes name, NameRow row, long expiryMillis) {
    forgetExpiry(database, name, row);
    addExpiry(name, expiryMillis);
    batch.put(CacheRowKeys.name(database, name), row.withExpiry(expiryMillis).encode());
    reports(database).put(name, row.withExpiry(expiryMillis));
  }

  /** Removes whatever has the name, expired or not. A hash's fields stay for {@link #purge}. */
  void remove(Bytes name) {
    remove(database, name);
  }

  private void remove(int in, Bytes name) {
    row(in, name)
        .ifPresent(row -> {
          reports(in).removed(name, row);
          remove(in, name, row);
        });
  }

  /** Like {@link #remove(Bytes)}, for a plain key that is about to take the name. */
  void makeWay(Bytes name) {
    row(database, name)
        .ifPresent(row -> {
          reports(database).replaced(name, row);
          remove(database, name, row);
        });
  }

  private void remove(int in, Bytes name, NameRow row) {
    forgetExpiry(in, name, row);
    batch.delete(CacheRowKeys.name(in, name));
    if (row.table()) {
      batch.put(CacheRowKeys.doomed(row.generation()), Bytes.EMPTY);
      figures = figures.plus(-CacheStats.bytesOfTable(name.length()), 0);
    } else {
      batch.delete(CacheRowKeys.order(row.place()));
      long bytes = CacheStats.bytesOfPlain(name.length(), row.value().length());
      figures = figures.plus(-bytes, -1);
    }
  }

  /** Deletes a field for a client, and the hash with its last field. */
  void deleteField(CacheId id, NameRow table, FieldRow row) {
    reports(database).deleted(id);
    removeField(database, id, table, row);
  }

  private void removeField(int in, CacheId id, NameRow table, FieldRow row) {
    forgetField(table.generation(), id.key(), row);
    if (table.fields() > 1) {
      Bytes key = CacheRowKeys.name(in, id.table());
      batch.put(key, table.withFields(table.fields() - 1).encode());
    } else {
      forgetExpiry(in, id.table(), table);
      batch.delete(CacheRowKeys.name(in, id.table()));
      figures = figures.plus(-CacheStats.bytesOfTable(id.table().length()), 0);
    }
  }

  /** Removes the oldest records until {@code bytes} more are within the budget. */
  void makeSpace(long bytes) {
    if (figures.bytes() + bytes <= figures.budget()) {
      return;
    }
    try (StorageCursor cursor = batch.scan(CacheRowKeys.ordersFrom(figures.oldest()))) {
      while (figures.bytes() + bytes > figures.budget() && cursor.next()) {
        figures = figures.withOldest(CacheRowKeys.place(cursor.key()).revision());
        evict(CacheRowKeys.place(cursor.key()));
      }
    }
  }

  /** Evicts the record at {@code place}; returns whether there was one. */
  boolean evict(WritePosition place) {
    Optional<OrderRow> found = at(place);
    if (found.isEmpty()) {
      return false;
    }
    int in = found.get().database();
    CacheId id = found.get().id();
    Optional<NameRow> name = row(in, id.inTable() ? id.table() : id.key());
    if (!id.inTable()) {
      reports(in).evicted(id);
      remove(in, id.key(), name.orElseThrow(() -> missing(id)));
    } else {
      FieldRow row = fieldAt(found.get());
      if (isOf(name, found.get())) {
        reports(in).evicted(id);
        removeField(in, id, name.orElseThrow(), row);
      } else {
        forgetField(found.get().generation(), id.key(), row);
      }
    }
    figures = figures.evictedOne();
    return true;
  }

  /** Moves the record at {@code place} to the end of the write order. */
  void keep(WritePosition place) {
    Optional<OrderRow> found = at(place);
    if (found.isEmpty()) {
      return;
    }
    int in = found.get().database();
    CacheId id = found.get().id();
    WritePosition next = nextPlace();
    batch.delete(CacheRowKeys.order(place));
    batch.put(CacheRowKeys.order(next), found.get().encode());
    if (id.inTable()) {
      FieldRow row = fieldAt(found.get());
      batch.put(
          CacheRowKeys.field(found.get().generation(), id.key()),
          new FieldRow(row.tableBytes(), next, row.value()).encode());
    } else {
      NameRow row = row(in, id.key()).orElseThrow(() -> missing(id));
      batch.put(
          CacheRowKeys.name(in, id.key()),
          NameRow.plain(row.expiryMillis(), next, row.value()).encode());
    }
  }

  /** Records where the write order begins now, so that scans skip the tombstones. */
  void findOldest() {
    try (StorageCursor cursor = batch.scan(CacheRowKeys.ordersFrom(figures.oldest()))) {
      long first = cursor.next() ? CacheRowKeys.place(cursor.key()).revision() : revision;
      figures = figures.withOldest(first);
    }
  }

  /** Removes up to {@code limit} of what has expired, then of what removed hashes left. */
  int purge(int limit) {
    int removed = 0;
    for (KeyRange index : CacheRowKeys.EXPIRIES) {
      try (StorageCursor cursor = batch.scan(index)) {
        while (removed < limit
            && cursor.next()
            && CacheRowKeys.expiryMillis(cursor.key()) <= clockMillis) {
          remove(
              CacheRowKeys.expiringDatabase(cursor.key()), CacheRowKeys.expiringName(cursor.key()));
          figures = figures.expiredOne();
          removed++;
        }
      }
    }
    try (StorageCursor cursor = batch.scan(CacheRowKeys.doomed())) {
      while (removed < limit && cursor.next()) {
        removed += purgeDoomed(CacheRowKeys.doomedGeneration(cursor.key()), limit - removed);
      }
    }
    return removed;
  }

  /** Removes a page of names from {@code from} on; returns where the next page begins, if any. */
  Optional<Bytes> clear(Bytes from, int limit) {
    long bytes = 0;
    try (StorageCursor cursor = batch.scan(CacheRowKeys.names(database, from))) {
      for (int removed = 0; cursor.next(); removed++) {
        Bytes name = CacheRowKeys.nameOf(cursor.key());
        if (removed == limit || bytes >= CLEARED_BYTES_MAX) {
          return Optional.of(name.slice(0, Math.min(name.length(), CURSOR_BYTES_MAX)));
        }
        NameRow row = NameRow.decode(cursor.value());
        long size = CacheStats.bytesOfPlain(name.length(), row.value().length());
        bytes += size;
        context.budget().take(size);
        reports(database).removed(name, row);
        remove(database, name, row);
      }
    }
    return Optional.empty();
  }

  private int purgeDoomed(long generation, int limit) {
    int removed = 0;
    try (StorageCursor cursor = batch.scan(CacheRowKeys.fields(generation))) {
      while (cursor.next()) {
        if (removed == limit) {
          return removed;
        }
        Bytes field = CacheRowKeys.fieldOf(cursor.key());
        forgetField(generation, field, FieldRow.decode(cursor.value()));
        removed++;
      }
    }
    batch.delete(CacheRowKeys.doomed(generation));
    return removed;
  }

  private Optional<OrderRow> at(WritePosition place) {
    return batch.get(CacheRowKeys.order(place)).map(OrderRow::decode);
  }

  private FieldRow fieldAt(OrderRow order) {
    return batch
        .get(CacheRowKeys.field(order.generation(), order.id().key()))
        .map(FieldRow::decode)
        .orElseThrow(() -> missing(order.id()));
  }

  private static boolean isOf(Optional<NameRow> name, OrderRow order) {
    return name.isPresent() && name.get().table() && name.get().generation() == order.generation();
  }

  private void forgetField(long generation, Bytes field, FieldRow row) {
    batch.delete(CacheRowKeys.field(generation, field));
    batch.delete(CacheRowKeys.order(row.place()));
    figures = figures.plus(-bytesOf(field, row), -1);
  }

  private static long bytesOf(Bytes field, FieldRow row) {
    return CacheStats.bytesOfField(row.tableBytes(), field.length(), row.value().length());
  }

  private void addExpiry(Bytes name, long expiryMillis) {
    if (expiryMillis != 0) {
      batch.put(CacheRowKeys.expiry(expiryMillis, database, name), Bytes.EMPTY);
    }
  }

  private void forgetExpiry(int in, Bytes name, NameRow row) {
    if (row.expiryMillis() != 0) {
      batch.delete(CacheRowKeys.expiry(row.expiryMillis(), in, name));
    }
  }

  private WritePosition nextPlace() {
    return new WritePosition(revision, parts++);
  }

  private static StorageException missing(CacheId id) {
    return new StorageException("the cache has a place in its order, but no record, for " + id);
  }
}
