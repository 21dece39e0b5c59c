package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.Optional;

/**
 * The score index of a sorted-set object: rows in score order, ties in byte order. A member's place
 * in it is its {@link ScoreValue}, then its bytes. {@link RankTree} above the rows count them. Pure
 * functions over the tablet.
 */
final class ScoreRows {
  private static final int BY_SCORE = 1;
  private static final int RANKS = 2;

  private final ObjectRow head;
  private final Bytes prefix;
  private final Tombstones bounds;
  private final RankTree ranks;

  ScoreRows(ObjectRow head) {
    this(head, BranchBuffer.writeThrough());
  }

  /** For a command whose count updates go through {@code buffer}. */
  ScoreRows(ObjectRow head, BranchBuffer buffer) {
    this.head = head;
    this.prefix = ObjectKeys.order(head.number(), BY_SCORE);
    this.bounds = head.tombstones();
    this.ranks =
        new RankTree(prefix, ObjectKeys.order(head.number(), RANKS), bounds.floor(), buffer);
  }

  /** Where members with the next greater score begin. */
  static Bytes behind(double score) {
    long value = new ByteReader(ScoreValue.of(score)).u64();
    return new ByteWriter(Double.BYTES).u64(value + 1).toBytes();
  }

  /** Follows a member from its value {@code before} to {@code next}; empty = it is not there. */
  void move(StorageBatch batch, Bytes member, Optional<Bytes> before, Optional<Bytes> next) {
    if (before.equals(next)) {
      return;
    }
    if (before.isPresent()) {
      remove(batch, List.of(before.get().concat(member)));
    }
    if (next.isPresent()) {
      Bytes place = next.get().concat(member);
      batch.put(prefix.concat(place), Bytes.EMPTY);
      ranks.inserted(batch, place);
    }
  }

  /** Adds the first rows, at {@code places}, which ascend. */
  void fill(StorageBatch batch, List<Bytes> places) {
    places.forEach(place -> batch.put(prefix.concat(place), Bytes.EMPTY));
    ranks.filled(batch, places);
  }

  /** Removes the rows at {@code places}. */
  void remove(StorageBatch batch, List<Bytes> places) {
    places.forEach(place -> batch.delete(prefix.concat(place)));
    ranks.removed(batch, places);
  }

  RankTree ranks() {
    return ranks;
  }

  /** The rows from one place to another, without the tombstones outside the set's bounds. */
  KeyRange rows(Bytes from, Optional<Bytes> to) {
    Bytes start = from.compareTo(bounds.floor()) < 0 ? bounds.floor() : from;
    Optional<Bytes> end =
        to.map(this::capped)
            .or(() -> Optional.of(bounds.ceiling()).filter(ceiling -> !ceiling.isEmpty()))
            .map(prefix::concat);
    return new KeyRange(prefix.concat(start), end.isPresent() ? end : prefix.behindPrefix());
  }

  /** Rows among which are those of the first {@code count} members. */
  KeyRange first(long count) {
    return rows(Bytes.EMPTY, ScoreBands.behindFirst(head, count));
  }

  /** Caps {@code place} at the ceiling, which does not change its rank. */
  Bytes capped(Bytes place) {
    Bytes ceiling = bounds.ceiling();
    return !ceiling.isEmpty() && place.compareTo(ceiling) > 0 ? ceiling : place;
  }

  /** The closest bounds around the members, of which there is one at least. */
  Tombstones ends(StorageView view) {
    // The ends of a leaderboard rarely move, and a scan would flush the tablet's buffered rows.
    if (bounds
        .lastPlace()
        .filter(last -> has(view, bounds.floor()) && has(view, last))
        .isPresent()) {
      return bounds;
    }
    KeyRange all = rows(Bytes.EMPTY, Optional.empty());
    try (StorageCursor first = view.first(first(1), false, 1);
        StorageCursor last = view.first(all, true, 1)) {
      if (!first.next() || !last.next()) {
        throw new StorageException("a sorted set without members at " + prefix);
      }
      return bounds.around(place(first.key()), place(last.key()));
    }
  }

  private boolean has(StorageView view, Bytes place) {
    return view.get(prefix.concat(place)).isPresent();
  }

  /** The place in the key of a row. */
  Bytes place(Bytes key) {
    return key.slice(prefix.length());
  }

  /** The member in the key of a row. */
  Bytes member(Bytes key) {
    return key.slice(prefix.length() + Double.BYTES);
  }
}
