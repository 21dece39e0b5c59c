package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.change.ChangeType;
import io.raftwood.change.EventName;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.SharedMark;
import io.raftwood.kv.row.StoredRecord;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.Prefetch;
import io.raftwood.raft.machine.QueryContext;

/**
 * Applies an {@link Eviction}. It knows no limits, so no estimate decides an outcome. Stateless.
 */
public final class EvictionMachine implements Machine {

  @Override
  public int family() {
    return Family.EVICTION.id();
  }

  @Override
  public boolean adds(Bytes command) {
    return false;
  }

  @Override
  public Bytes apply(ApplyContext context, Bytes command) {
    Eviction eviction = decode(command);
    long evicted = 0;
    if (eviction.database() != 0
        || eviction.evenIfShared()
        || SharedMark.isRedisAlone(context.batch())) {
      ApplyContext database = Databases.in(eviction.database(), context);
      for (Eviction.Victim victim : eviction.victims()) {
        if (!Eviction.spares(eviction.database(), victim.name()) && evict(database, victim)) {
          evicted++;
        }
      }
    }
    if (TestFault.EVICT_NEIGHBOUR.active()) {
      ApplyContext neighbour = Databases.in(eviction.database() - 1, context);
      eviction
          .victims()
          .forEach(victim -> new StoredObject(neighbour, victim.name()).dropForGood());
    }
    return Eviction.RESULT.encode(evicted);
  }

  private static Eviction decode(Bytes command) {
    try {
      return Eviction.LAYOUT.decode(command);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("eviction: " + e.getMessage(), e);
    }
  }

  /** An expired key is left to the purge, which reports and counts it as that. */
  private static boolean evict(ApplyContext database, Eviction.Victim victim) {
    Bytes name = victim.name();
    if (database.ownership().isForeign(name)) {
      return false;
    }
    StoredRecord string = StoredRecord.withoutValue(database, RecordId.key(name));
    if (string
        .liveAt(database.clockMillis())
        .filter(row -> row.modRevision() == victim.modRevision())
        .isPresent()) {
      string.remove(ChangeType.EVICTED);
      string.report(EventName.EVICTED);
      return true;
    }
    StoredObject object = new StoredObject(database, name);
    if (object.found().filter(found -> found.modRevision() == victim.modRevision()).isEmpty()) {
      return false;
    }
    object.report(EventName.EVICTED);
    object.dropForGood();
    return true;
  }

  @Override
  public Prefetch prefetch(Bytes command) {
    Eviction eviction = decode(command);
    return Prefetch.each(eviction.victims(), EvictionMachine::evict)
        .in(group -> Databases.in(eviction.database(), group));
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    throw new MalformedBytesException("eviction has no queries");
  }
}
