package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The names of a group's objects. Pure functions. */
public final class ObjectNames {
  private ObjectNames() {}

  /**
   * Some names by slot.
   *
   * @param names of what has not expired
   * @param last the last name that was looked at; empty = nothing follows
   */
  public record Page(List<Bytes> names, Optional<Bytes> last) {}

  /** How many objects there are, expired ones until they are purged. */
  public static long count(StorageView view) {
    return Catalogue.objects(view).count();
  }

  /**
   * A page of names.
   *
   * @param after goes on behind this name; empty = from the beginning
   * @param type the type that is wanted; empty = all
   * @param limit how many objects to look at; fewer if their names are long
   */
  public static Page page(
      QueryContext context, SlotRange slots, Bytes after, Optional<ObjectType> type, int limit) {
    KeyRange all = ObjectKeys.heads(slots);
    Bytes from = after.isEmpty() ? all.from() : ObjectKeys.head(after).concat(Bytes.of(0));
    List<Bytes> names = new ArrayList<>();
    Bytes last = after;
    KeyRange left = new KeyRange(from.compareTo(all.from()) > 0 ? from : all.from(), all.to());
    if (left.isEmpty()) {
      return new Page(names, Optional.empty());
    }
    try (StorageCursor heads = context.view().scan(left)) {
      long bytes = 0;
      for (int looked = 0; heads.next(); looked++) {
        if (looked == limit || bytes >= KvLimits.RANGE_BYTES_MAX) {
          return new Page(names, Optional.of(last));
        }
        last = ObjectKeys.name(heads.key());
        bytes += last.length();
        ObjectRow row = ObjectRow.decode(heads.value());
        if (!context.ownership().isForeign(last)
            && type.orElse(row.type()) == row.type()
            && context.clock().isLive(row.endMillis())) {
          names.add(last);
        }
      }
    }
    return new Page(names, Optional.empty());
  }
}
