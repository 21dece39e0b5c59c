package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * The members of a sorted set in the order of their scores, ties in byte order of the members, as
 * the object's view shows them. A place in it is the bytes of a score, and then those of a member.
 */
public final class ScoreOrder {
  /** Up to this offset, skipping members is faster than a rank lookup. */
  private static final int NEAR = 64;

  /** Larger results are read with a plain scan. */
  private static final int FEW = 1000;

  private final StorageView view;
  private final ScoreRows rows;
  private final long size;

  private ScoreOrder(FoundObject object) {
    this.view = object.view();
    this.rows = new ScoreRows(object.row());
    this.size = object.size();
  }

  /** The order of {@code object}, which must be a sorted set. */
  public static ScoreOrder of(FoundObject object) {
    return new ScoreOrder(object);
  }

  /** The place before or behind all members with {@code score}. */
  public static Bytes place(double score, boolean behind) {
    return behind ? ScoreRows.behind(score) : ScoreValue.of(score);
  }

  /**
   * The number of members before {@code place}. Scans at most 256 rows, whatever the set's size.
   */
  public long rank(Bytes place) {
    return rows.ranks().rank(view, rows.capped(place));
  }

  /**
   * The members from one place to another.
   *
   * @param to empty = to the end
   * @param backward whether the last one comes first
   * @param wanted so many will be shown, if there are; what follows may be missing
   */
  public ScoredMembers between(Bytes from, Optional<Bytes> to, boolean backward, long wanted) {
    return open(rows.rows(from, to), backward, wanted);
  }

  /**
   * All members but the first ones.
   *
   * @param skipped how many are left out, less than there are
   * @param backward whether the last one comes first
   * @param wanted as above
   */
  public ScoredMembers behind(long skipped, boolean backward, long wanted) {
    KeyRange all = rows.rows(Bytes.EMPTY, Optional.empty());
    if (skipped <= NEAR) {
      KeyRange near = backward ? all : rows.first(wanted + skipped);
      return skip(open(near, backward, wanted + skipped), skipped);
    }
    RankTree.Start start = rows.ranks().find(view, backward ? size - 1 - skipped : skipped);
    KeyRange rest = rows.rows(start.place(), Optional.empty());
    if (!backward) {
      return skip(open(rest, false, wanted + start.skip()), start.skip());
    }
    try (StorageCursor first = view.first(rest, false, (int) start.skip() + 1)) {
      for (long left = start.skip(); left >= 0; left--) {
        first.next();
      }
      return open(KeyRange.of(all.from(), first.key().concat(Bytes.of(0))), true, wanted);
    }
  }

  private ScoredMembers open(KeyRange given, boolean backward, long wanted) {
    KeyRange range = given.isEmpty() ? KeyRange.of(given.from(), given.from()) : given;
    if (wanted <= FEW) {
      return new ScoredMembers(rows, view.first(range, backward, (int) wanted));
    }
    return new ScoredMembers(rows, backward ? view.scanBackward(range) : view.scan(range));
  }

  private static ScoredMembers skip(ScoredMembers members, long count) {
    for (long left = count; left > 0; left--) {
      members.next();
    }
    return members;
  }
}
