package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.object.ObjectPurge;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * The housekeeper that proposes a purge as soon as the oldest expiry has passed, and while large
 * objects that are gone have left elements. Stateless.
 */
public final class ExpiryPurger implements Housekeeper {
  /** Records removed by one purge: some milliseconds of work on the apply thread. */
  private static final int RECORDS = 1000;

  /** Elements removed by one purge, which take less time each. */
  private static final int ELEMENTS = 5000;

  private static final Command RECORDS_PURGE = purge(RECORDS);
  private static final Command ELEMENTS_PURGE = purge(ELEMENTS);

  private static Command purge(int limit) {
    return Command.of(Family.KV.id(), KvCommandCodec.encode(new KvCommand.PurgeExpired(limit)));
  }

  /**
   * In the view of a database, one row for each record or object that ends after {@code
   * fromMillis}, up to {@code toMillis}.
   */
  public static KeyRange ending(long fromMillis, long toMillis) {
    return KeyRange.of(
        RowKeys.expiry(fromMillis + 1, Bytes.EMPTY), RowKeys.expiry(toMillis + 1, Bytes.EMPTY));
  }

  /** Whether a row of {@link #ending} is of another group since a split. */
  public static boolean isForeign(Ownership ownership, Bytes expiryKey) {
    return ownership.hasSplit() && ForeignRows.isForeign(ownership, RowKeys.expiringRow(expiryKey));
  }

  @Override
  public Optional<Command> next(StorageView view, long clockMillis) {
    return Databases.used(view).stream()
        .flatMap(database -> due(Databases.in(database, view), clockMillis).stream())
        .findFirst();
  }

  @Override
  public int purgedOfBacklog(Bytes result) {
    KvResult.Purged purged = (KvResult.Purged) KvResultCodec.decode(result);
    return purged.more() ? purged.removed() : 0;
  }

  /** The purge that one database needs, if any. */
  static Optional<Command> due(StorageView view, long clockMillis) {
    if (ObjectPurge.isDue(view)) {
      return Optional.of(ELEMENTS_PURGE);
    }
    try (StorageCursor cursor = view.scan(Keyspace.EXPIRY.range())) {
      boolean due = cursor.next() && RowKeys.expiryMillis(cursor.key()) <= clockMillis;
      return due ? Optional.of(RECORDS_PURGE) : Optional.empty();
    }
  }
}
