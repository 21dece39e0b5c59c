package io.raftwood.kv.row;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.slot.Slot;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * The members of one sorted set in the order of their scores (signed), ties in byte order of the
 * members; a member's place in it is its score with the sign turned, big-endian, then its bytes.
 * {@link RankLevels} above the rows count them, so that every method costs O(log n) steps. Pure
 * functions over the tablet.
 */
public final class ScoreIndex {
  /**
   * A longer walk from some score is seldom repeated, and pays more for buffered rows than a scan.
   */
  private static final int SHORT_WALK_MAX = 32;

  private final Bytes table;
  private final Bytes prefix;
  private final RankLevels levels;

  public ScoreIndex(Bytes table) {
    this.table = table;
    this.prefix = prefix(Keyspace.SORTED_SET_SCORES, table);
    this.levels = new RankLevels(prefix, prefix(Keyspace.SORTED_SET_COUNTS, table));
  }

  private static Bytes prefix(int order, Bytes table) {
    return new ByteWriter(5 + table.length())
        .u8(Keyspace.SORTED_SET.tag())
        .u16(Slot.of(table))
        .u8(order)
        .raw(table)
        .u8(0)
        .toBytes();
  }

  public Bytes table() {
    return table;
  }

  /** A member is new in the set. {@code row} is what a cursor shows as the row's value. */
  void insert(StorageBatch batch, long score, Bytes member, Bytes row) {
    Bytes place = place(score, member);
    batch.put(prefix.concat(place), row);
    levels.inserted(batch, place);
  }

  /** A member's row has changed, but not its score. */
  void replace(StorageBatch batch, long score, Bytes member, Bytes row) {
    batch.put(prefix.concat(place(score, member)), row);
  }

  /** A member is no longer in the set. */
  void remove(StorageBatch batch, long score, Bytes member) {
    Bytes place = place(score, member);
    batch.delete(prefix.concat(place));
    levels.removed(batch, place);
  }

  /** The number of members with a score below {@code score}. */
  public long rank(StorageView view, long score) {
    return rank(view, score, Bytes.EMPTY);
  }

  /** The number of members before {@code member}, which has {@code score}. */
  public long rank(StorageView view, long score, Bytes member) {
    return levels.rank(view, place(score, member));
  }

  /**
   * The members with scores from {@code min} to {@code max}.
   *
   * @param expected how many of them will probably be read; at least 1
   */
  public StorageCursor between(
      StorageView view, long min, long max, boolean descending, int expected) {
    KeyRange range = new KeyRange(start(min), end(max));
    boolean fromEnd = descending ? max == Long.MAX_VALUE : min == Long.MIN_VALUE;
    if (fromEnd || expected <= SHORT_WALK_MAX) {
      return new Members(view, range, descending, 0, expected);
    }
    return descending ? view.scanBackward(range) : view.scan(range);
  }

  /** The members from {@code rank} (0 = the lowest score) up to the score {@code max}. */
  public StorageCursor from(StorageView view, long rank, long max, int expected) {
    RankLevels.Span span = levels.find(view, rank);
    int skip = (int) Math.min(span.children(), rank - span.before());
    KeyRange range = new KeyRange(prefix.concat(span.from()), end(max));
    return new Members(view, range, false, skip, expected);
  }

  /** The members below {@code rank}, down to the score {@code min}. */
  public StorageCursor below(StorageView view, long rank, long min, int expected) {
    RankLevels.Span span = levels.find(view, rank);
    int skip = (int) Math.max(0, span.before() + span.children() - rank);
    Optional<Bytes> end = span.to().map(prefix::concat).or(prefix::behindPrefix);
    return new Members(view, new KeyRange(start(min), end), true, skip, expected);
  }

  private Bytes start(long min) {
    return prefix.concat(place(min, Bytes.EMPTY));
  }

  private Optional<Bytes> end(long max) {
    return max == Long.MAX_VALUE ? prefix.behindPrefix() : Optional.of(start(max + 1));
  }

  /** The score in a key that a cursor shows. */
  public long score(Bytes key) {
    return new ByteReader(key.slice(prefix.length())).u64() ^ Long.MIN_VALUE;
  }

  /** The member in a key that a cursor shows. */
  public Bytes member(Bytes key) {
    return key.slice(prefix.length() + Long.BYTES);
  }

  private static Bytes place(long score, Bytes member) {
    return new ByteWriter(Long.BYTES + member.length())
        .u64(score ^ Long.MIN_VALUE)
        .raw(member)
        .toBytes();
  }

  /**
   * The rows of a range but for the first few. Those that are expected come from a short walk,
   * which the caches can serve. A scan follows if more are read, as when members have expired.
   */
  private static final class Members implements StorageCursor {
    private final StorageView view;
    private final KeyRange range;
    private final boolean backward;
    private final int skip;
    private final int certain;
    private StorageCursor rows;
    private long passed;
    private boolean scanning;

    Members(StorageView view, KeyRange range, boolean backward, int skip, int expected) {
      this.view = view;
      this.range = range;
      this.backward = backward;
      this.skip = skip;
      certain = skip + expected;
      rows = view.first(range, backward, certain);
    }

    @Override
    public boolean next() {
      if (passed == certain && !scanning) {
        scanning = true;
        StorageCursor rest =
            backward
                ? view.scanBackward(KeyRange.of(range.from(), key()))
                : view.scan(new KeyRange(key().concat(Bytes.of(0)), range.to()));
        rows.close();
        rows = rest;
      }
      while (rows.next()) {
        if (++passed > skip) {
          return true;
        }
      }
      return false;
    }

    @Override
    public Bytes key() {
      return rows.key();
    }

    @Override
    public Bytes value() {
      return rows.value();
    }

    @Override
    public void close() {
      rows.close();
    }
  }
}
