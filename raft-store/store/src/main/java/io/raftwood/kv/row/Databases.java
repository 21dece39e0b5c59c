package io.raftwood.kv.row;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Databases. One other than 0 has the same rows as database 0, behind a prefix, so all that works
 * on keys, objects, tables and trees works there with another view. Methods take the view of the
 * whole group. Pure functions.
 */
public final class Databases {

  private Databases() {}

  /** What the keys of the rows of {@code database} begin with. */
  public static Bytes prefix(int database) {
    return database == 0 ? Bytes.EMPTY : Bytes.of(Keyspace.DATABASE.tag(), database);
  }

  /** The database whose {@link #prefix} a key or a cursor begins with; 0 if it has no valid one. */
  public static int of(Bytes key) {
    boolean other = key.length() > 1 && key.at(0) == Keyspace.DATABASE.tag();
    return other && key.at(1) < KvLimits.DATABASES ? key.at(1) : 0;
  }

  /** The rows of {@code database}. */
  public static StorageView in(int database, StorageView group) {
    return database == 0 ? group : group.within(prefix(database));
  }

  /** For a query in {@code database}. */
  public static QueryContext in(int database, QueryContext group) {
    return database == 0
        ? group
        : new QueryContext(
            in(database, group.view()),
            group.clock(),
            group.level(),
            group.ownership().in(database),
            database);
  }

  /** For a command in {@code database}. */
  public static ApplyContext in(int database, ApplyContext group) {
    if (database == 0) {
      return group;
    }
    return new ApplyContext(
        group.batch().within(prefix(database)),
        group.revision(),
        group.clockMillis(),
        group.level(),
        group.changes().inDatabase(database),
        group.budget(),
        group.ownership().in(database),
        group.limits().in(database),
        database);
  }

  /** Database 0 and those that were ever written to, ascending. Lookups pass no tombstones. */
  public static List<Integer> used(StorageView group) {
    return IntStream.range(0, KvLimits.DATABASES)
        .filter(database -> database == 0 || Catalogue.exists(in(database, group)))
        .boxed()
        .toList();
  }

  /** The keys and objects of {@code database}, expired ones until they are purged. */
  public static long size(int database, StorageView group) {
    StorageView rows = in(database, group);
    return Catalogue.totals(rows).keys().count() + Catalogue.objects(rows).count();
  }

  /**
   * The bytes of the tables and trees of {@code database} that count towards its size, and that no
   * eviction frees. In database 0 only keys count.
   */
  public static long keptBytes(int database, StorageView group) {
    StorageView rows = in(database, group);
    return database == 0 ? 0 : Catalogue.tableRecords(rows).size() + Catalogue.trees(rows).bytes();
  }
}
