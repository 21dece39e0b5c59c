package io.raftwood.cache.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheId;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangeTarget;
import io.raftwood.change.ChangeType;
import io.raftwood.raft.machine.ApplyContext;

/**
 * What those who watch are told of the cache. A hash that goes as a whole is one change, whatever
 * it held; one that goes with its last field is none.
 */
record CacheReports(ApplyContext context) {
  /** A plain key was written, or a plain key or hash has another expiry. */
  void put(Bytes name, NameRow row) {
    context.changes().put(subject(name, row), 0, row.expiryMillis(), row.value());
  }

  /** A field was written. */
  void put(CacheId field, Bytes value) {
    context.changes().put(subject(field), 0, 0, value);
  }

  /** Whatever has the name goes: somebody deletes it, or its time is over. */
  void removed(Bytes name, NameRow row) {
    boolean live = row.liveAt(context.clockMillis());
    ChangeType how = live ? ChangeType.DELETED : ChangeType.EXPIRED;
    context.changes().removed(subject(name, row), how, 0);
  }

  /** A plain key is about to take the name: of another value of it there is nothing to tell. */
  void replaced(Bytes name, NameRow row) {
    if (row.table() || !row.liveAt(context.clockMillis())) {
      removed(name, row);
    }
  }

  /** Somebody deletes a field. */
  void deleted(CacheId field) {
    context.changes().removed(subject(field), ChangeType.DELETED, 0);
  }

  /** A plain key or field makes room. */
  void evicted(CacheId id) {
    context.changes().removed(subject(id), ChangeType.EVICTED, 0);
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
