package io.raftwood.kv.row;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordId;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.StorageCursor;

/**
 * Recognises the rows that a split has given to another group, by their keys alone: trimming
 * deletes the rows of one record at different times. An instance counts those that one page skips.
 */
public final class ForeignRows {
  /** A page with a cursor ends after skipping this many rows. */
  static final int SKIPPED_MAX = 10_000;

  private final Ownership group;
  private Ownership ownership;
  private int skipped;

  public ForeignRows(Ownership ownership) {
    this.group = ownership;
    this.ownership = ownership;
  }

  /** The page goes on with the rows of {@code database}. */
  public void enter(int database) {
    ownership = group.in(database);
  }

  public static boolean isForeign(Ownership ownership, RecordId id) {
    return ownership.hasSplit() && !ownership.slots().contains(id.placement(ownership.rule()));
  }

  /** For the key of an object's head, or of a record's row in either order. */
  public static boolean isForeign(Ownership ownership, Bytes key) {
    if (!ownership.hasSplit()) {
      return false;
    }
    return ObjectKeys.isHead(key)
        ? ownership.isForeign(ObjectKeys.name(key))
        : isForeign(ownership, RowKeys.anyId(key));
  }

  /** Whether the page has to skip the current one of such {@code rows}. */
  public boolean skips(StorageCursor rows) {
    boolean foreign = ownership.hasSplit() && isForeign(ownership, rows.key());
    skipped += foreign ? 1 : 0;
    return foreign;
  }

  /** Whether the object {@code name} is foreign. */
  public boolean hasObject(Bytes name) {
    return ownership.isForeign(name);
  }

  /** Whether the page should end, even if it is nearly empty. */
  public boolean isExhausted() {
    return skipped >= SKIPPED_MAX;
  }
}
