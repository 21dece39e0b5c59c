package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.Databases;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.ChangedRows;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageView;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * How many keys of each database have an expiry, at one replica. Applications ask with every
 * request, and no row has that number: to keep one, {@code EXPIRE} would need a lookup. So a
 * database that was counted is followed through the commits, for as long as somebody asks. That
 * changes no row and no outcome. Thread-safe.
 */
public final class ExpiryTally {
  /** So few rows are counted each time. */
  private static final int FEW = 32;

  /** An index of more rows is estimated. */
  private static final int COUNTED_MAX = 10_000;

  /** A query may be behind by so many commits that have changed the index. */
  private static final int COMMITS_KEPT = 256;

  private static final long ESTIMATE_MILLIS = 5000;
  private static final double ESTIMATE_DRIFT = 0.05;

  private final Map<Integer, Followed> followed = new HashMap<>();
  private final Map<Integer, Estimate> estimates = new HashMap<>();

  /** The log index up to which the commits were seen. */
  private long seen;

  private static final class Followed {
    private final Ownership ownership;

    /** The change of the count since it is followed, by the log index from which on it holds. */
    private final NavigableMap<Long, Long> changes = new TreeMap<>();

    /** The count when it began to be followed, once that is known. */
    private OptionalLong base = OptionalLong.empty();

    /** To follow more rows than these without a query costs more than to count again. */
    private int rowsLeft;

    Followed(Ownership ownership, long index) {
      this.ownership = ownership;
      changes.put(index, 0L);
    }
  }

  private record Estimate(long expiring, long keys, long index, long millis) {
    boolean holds(long keysNow, long indexNow, long millisNow) {
      return index == indexNow
          || Math.abs(millisNow - millis) < ESTIMATE_MILLIS
              && Math.abs(keysNow - keys) <= ESTIMATE_DRIFT * keys;
    }
  }

  /** The count in a database that has {@code keys}, from 1; an estimate if there are too many. */
  public long count(int database, QueryContext group, long keys) {
    long index = Position.read(group.view()).index();
    long millis = group.clock().appliedMillis();
    OptionalLong known = recall(database, group.ownership().in(database), index);
    if (known.isPresent()) {
      return known.getAsLong();
    }
    Optional<Estimate> recent = estimateOf(database).filter(old -> old.holds(keys, index, millis));
    if (recent.isPresent()) {
      return Math.round((double) recent.get().expiring() * keys / recent.get().keys());
    }
    Expiries.Count few = Expiries.count(database, group, FEW);
    if (few.isWhole()) {
      return few.keys();
    }
    follow(database, group.ownership().in(database), index);
    Expiries.Count all = Expiries.count(database, group, COUNTED_MAX);
    if (all.isWhole()) {
      noteCount(database, index, all.keys());
      return all.keys();
    }
    long expiring = Math.max(all.keys(), Expiries.estimate(database, group));
    noteEstimate(database, new Estimate(expiring, keys, index, millis));
    return expiring;
  }

  private synchronized OptionalLong recall(int database, Ownership ownership, long index) {
    Followed one = followed.get(database);
    if (one == null || !one.ownership.equals(ownership) || one.base.isEmpty() || index > seen) {
      return OptionalLong.empty();
    }
    one.rowsLeft = COUNTED_MAX;
    Map.Entry<Long, Long> change = one.changes.floorEntry(index);
    return change == null
        ? OptionalLong.empty()
        : OptionalLong.of(one.base.getAsLong() + change.getValue());
  }

  private synchronized Optional<Estimate> estimateOf(int database) {
    return Optional.ofNullable(estimates.get(database));
  }

  private synchronized void follow(int database, Ownership ownership, long index) {
    if (index > seen) {
      followed.clear();
      seen = index;
    }
    Followed one = followed.get(database);
    if (one == null || !one.ownership.equals(ownership)) {
      one = new Followed(ownership, seen);
      followed.put(database, one);
    }
    one.rowsLeft = COUNTED_MAX;
  }

  private synchronized void noteCount(int database, long index, long count) {
    estimates.remove(database);
    Followed one = followed.get(database);
    if (one != null && one.changes.floorKey(index) != null) {
      one.base = OptionalLong.of(count - one.changes.floorEntry(index).getValue());
    }
  }

  private synchronized void noteEstimate(int database, Estimate estimate) {
    followed.remove(database);
    estimates.put(database, estimate);
  }

  /** See {@link io.raftwood.raft.machine.Machine#committing}. */
  public synchronized void committing(StorageView before, ChangedRows rows, long from, long to) {
    if (from != seen || !rows.deletedRanges().isEmpty()) {
      followed.clear();
      estimates.clear();
    }
    seen = to;
    if (!followed.isEmpty()) {
      rows.forEach((key, value) -> change(before, key, value));
    }
  }

  private void change(StorageView before, Bytes key, Optional<Bytes> value) {
    int database = key.at(0) == Keyspace.DATABASE.tag() ? key.at(1) : 0;
    int prefix = Databases.prefix(database).length();
    Followed one = key.at(prefix) == Keyspace.EXPIRY.tag() ? followed.get(database) : null;
    if (one == null) {
      return;
    }
    Bytes own = key.slice(prefix);
    long change = weight(one, own, value) - weight(one, own, before.get(key));
    long sum = one.changes.lastEntry().getValue() + change;
    one.changes.put(seen, sum);
    if (one.changes.size() > COMMITS_KEPT) {
      one.changes.pollFirstEntry();
    }
    // The lookups in a large index would wait for the disk.
    if (--one.rowsLeft < 0 || one.base.orElse(0) + sum > COUNTED_MAX) {
      followed.remove(database);
    }
  }

  private static long weight(Followed one, Bytes key, Optional<Bytes> value) {
    return value.filter(row -> Expiries.isOfKey(one.ownership, key, row)).isPresent() ? 1 : 0;
  }
}
