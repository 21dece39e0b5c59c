package io.raftwood.kv.row;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;

/**
 * The mark of a group whose database 0 may hold keys of hustdb's clients, which a Redis client must
 * not flush by default. Nothing removes it. It is a system row, so that it outlasts flushes and
 * trims, and does not keep a restore from beginning.
 */
public final class SharedMark {
  private static final Bytes KEY = Bytes.of(Keyspace.META.tag(), 100);
  private static final Bytes UNMARKED = Bytes.of(0);
  private static final Bytes MARKED = Bytes.of(1);

  private SharedMark() {}

  /** Whether the group has no mark; {@code view} shows all its rows, not one database's. */
  public static boolean isRedisAlone(StorageView view) {
    return view.get(KEY).filter(UNMARKED::equals).isPresent();
  }

  /** Marks an upgraded group. A new one is raised from the first level before it has keys. */
  public static void raised(ApplyContext context, int before) {
    if (Feature.SHARED_MARK.isEnabledAt(context.level())
        && !Feature.SHARED_MARK.isEnabledAt(before)) {
      boolean founded = before == FeatureLevel.FIRST && !hasKeys(context.batch());
      context.batch().put(KEY, founded ? UNMARKED : MARKED);
    }
  }

  private static boolean hasKeys(StorageView view) {
    try (StorageCursor keys = view.scan(Keyspace.KV.range())) {
      return keys.next();
    }
  }

  public static void set(ApplyContext context) {
    if (Feature.SHARED_MARK.isEnabledAt(context.level()) && isRedisAlone(context.batch())) {
      context.batch().put(KEY, MARKED);
    }
  }
}
