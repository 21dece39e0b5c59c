package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Sha256;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * The expiring fields of a hash in the order of their expiries. It is the score index of a sorted
 * set with times as scores, so expired fields are counted without reading them.
 */
final class FieldExpiries {
  /** Longer names are abbreviated, because a count reads up to 256 keys on an I/O thread. */
  private static final int NAME_BYTES_MAX = 256;

  private final long number;
  private final ScoreRows index;

  FieldExpiries(ObjectRow head, HashDetail detail, BranchBuffer branches) {
    Tombstones bounds = new Tombstones(0, score(detail.earliest()), score(detail.latest() + 1));
    number = head.number();
    index = new ScoreRows(head.with(bounds), branches);
  }

  private static Bytes score(long millis) {
    return new ByteWriter(Long.BYTES).u64(millis).toBytes();
  }

  private static Bytes member(Bytes field) {
    if (field.length() <= NAME_BYTES_MAX) {
      return field;
    }
    return new ByteWriter(2 * NAME_BYTES_MAX)
        .raw(field.slice(0, NAME_BYTES_MAX))
        .u64(ObjectKeys.place(field))
        .raw(Bytes.wrap(Sha256.newDigest().digest(field.unsafeArray())))
        .toBytes();
  }

  void add(StorageBatch batch, Bytes field, long millis) {
    index.move(batch, member(field), Optional.empty(), Optional.of(score(millis)));
  }

  void remove(StorageBatch batch, Bytes field, long millis) {
    index.move(batch, member(field), Optional.of(score(millis)), Optional.empty());
  }

  /** How many fields have expired at {@code clockMillis}. */
  long countExpired(StorageView view, long clockMillis) {
    return index.ranks().rank(view, index.capped(score(clockMillis + 1)));
  }

  /** The first expiry after {@code millis}; 0 if there is none. */
  long firstAfter(StorageView view, long millis) {
    return first(view, index.rows(score(millis + 1), Optional.empty()), false);
  }

  /** The last expiry; 0 if there is none. */
  long last(StorageView view) {
    return first(view, all(), true);
  }

  private long first(StorageView view, KeyRange range, boolean backward) {
    if (range.isEmpty()) {
      return 0;
    }
    try (StorageCursor rows = view.first(range, backward, 1)) {
      return rows.next() ? expiryMillis(rows.key()) : 0;
    }
  }

  /** All rows; their keys are for {@link #field} and {@link #expiryMillis}. */
  KeyRange all() {
    return index.rows(Bytes.EMPTY, Optional.empty());
  }

  Bytes field(StorageView view, Bytes key) {
    Bytes member = index.member(key);
    if (member.length() <= NAME_BYTES_MAX) {
      return member;
    }
    long place = new ByteReader(member).skip(NAME_BYTES_MAX).u64();
    try (StorageCursor rows =
        view.scan(
            KeyRange.of(
                ObjectKeys.elements(number, place).from(),
                ObjectKeys.elements(number, place + 1).from()))) {
      while (rows.next()) {
        Bytes field = ObjectKeys.elementOf(rows.key());
        if (member(field).equals(member)) {
          return field;
        }
      }
    }
    throw new StorageException("an expiry without a field at " + key);
  }

  long expiryMillis(Bytes key) {
    return new ByteReader(index.place(key)).u64();
  }
}
