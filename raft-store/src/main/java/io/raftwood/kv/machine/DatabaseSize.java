package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.kv.object.ObjectRow;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.raft.Query;
import io.raftwood.raft.SlotRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * What one group has of a database.
 *
 * @param keys strings and objects, expired ones until they are purged
 * @param bytes of names and values. No row counts those of elements, so a sample gives them
 */
public record DatabaseSize(int database, long keys, long bytes) {
  /** Asks a group for the sizes of the databases of which it has keys. */
  public static final Query QUERY = new Query(SweepMachine.FAMILY, Bytes.of(2));

  private static final Layout<DatabaseSize> ONE =
      f ->
          new DatabaseSize(
              f.u8(DatabaseSize::database),
              f.counter(DatabaseSize::keys),
              f.counter(DatabaseSize::bytes));

  /** The result of {@link #QUERY}. */
  public static final Layout<List<DatabaseSize>> RESULT =
      Layout.inFormat(1, f -> f.list(sizes -> sizes, ONE));

  private static final int SAMPLED_OBJECTS = 64;
  private static final int SAMPLED_ROWS = 4;
  private static final int SAMPLED_BYTES = 256 << 10;

  static List<DatabaseSize> of(StorageView group) {
    List<DatabaseSize> sizes = new ArrayList<>();
    for (int database : Databases.used(group)) {
      long keys = Databases.size(database, group);
      if (keys > 0) {
        StorageView rows = Databases.in(database, group);
        sizes.add(
            new DatabaseSize(
                database, keys, Catalogue.totals(rows).keys().size() + bytesOfObjects(rows)));
      }
    }
    return sizes;
  }

  /** Heads are in the order of a hash, so the first ones are a fair sample. */
  private static long bytesOfObjects(StorageView database) {
    double bytes = 0;
    long elements = 0;
    long read = 0;
    try (StorageCursor heads = database.scan(ObjectKeys.heads(SlotRange.ALL))) {
      for (int i = 0; i < SAMPLED_OBJECTS && read < SAMPLED_BYTES && heads.next(); i++) {
        ObjectRow object = ObjectRow.decode(heads.value());
        LongSummaryStatistics rows = firstRows(database, object);
        bytes += rows.getAverage() * object.size();
        elements += object.size();
        read += heads.key().length() + rows.getSum();
      }
    }
    return Math.round(bytes / Math.max(1, elements) * Catalogue.objects(database).elements());
  }

  private static LongSummaryStatistics firstRows(StorageView database, ObjectRow object) {
    LongSummaryStatistics sizes = new LongSummaryStatistics();
    long wanted = Math.min(SAMPLED_ROWS, object.size());
    try (StorageCursor rows = database.scan(object.rows())) {
      while (sizes.getCount() < wanted && sizes.getSum() < SAMPLED_BYTES && rows.next()) {
        sizes.accept(rows.key().length() + rows.value().length());
      }
    }
    return sizes;
  }
}
