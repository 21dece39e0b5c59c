package io.raftwood.cache.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheId;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangeSink;
import io.raftwood.change.ChangeTarget;
import io.raftwood.change.ChangeType;

/**
 * Reports cache changes to watchers. Removing a whole hash is one change, whatever it held; a hash
 * that disappears with its last field adds no change of its own.
 */
record CacheReports(ChangeSink changes, long clockMillis) {
  /** A plain key was written, or a plain key or hash has another expiry. */
  void put(Bytes name, NameRow row) {
    changes.put(subject(name, row), 0, row.expiryMillis(), row.value());
  }

  void put(CacheId field, Bytes value) {
    changes.put(subject(field), 0, 0, value);
  }

  /** A plain key or hash was deleted or has expired. */
  void removed(Bytes name, NameRow row) {
    boolean live = row.liveAt(clockMillis);
    ChangeType how = live ? ChangeType.DELETED : ChangeType.EXPIRED;
    changes.removed(subject(name, row), how, 0);
  }

  /** A plain key is about to take the name; overwriting a live plain key is no removal. */
  void replaced(Bytes name, NameRow row) {
    if (row.table() || !row.liveAt(clockMillis)) {
      removed(name, row);
    }
  }

  /** A client deleted a field. */
  void deleted(CacheId field) {
    changes.removed(subject(field), ChangeType.DELETED, 0);
  }

  void evicted(CacheId id) {
    changes.removed(subject(id), ChangeType.EVICTED, 0);
  }

  private static ChangeTarget subject(Bytes name, NameRow row) {
    return row.table()
        ? ChangeTarget.whole(ChangeKind.CACHE, name)
        : new ChangeTarget(ChangeKind.CACHE, Bytes.EMPTY, name);
  }

  private static ChangeTarget subject(CacheId id) {
    return new ChangeTarget(ChangeKind.CACHE, id.table(), id.key());
  }
}
