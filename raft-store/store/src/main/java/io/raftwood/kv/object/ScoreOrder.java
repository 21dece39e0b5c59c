package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The members of a sorted set in the order of their scores, ties in byte order of the members, as
 * the object's view shows them. A place in it is the bytes of a score, and then those of a member.
 */
public final class ScoreOrder {
  /** Up to this offset, skipping members is faster than a rank lookup. */
  private static final int NEAR = 64;

  /** From this offset on, whole parts of the rank tree lie between the ends of a walk over it. */
  public static final int FAR = NEAR + 2 * RankTree.ROWS_MAX;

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
   * Like {@link #between}, without the first {@code offset} members, from {@link #FAR} on. It reads
   * only rows that a walk over the offset would read too, and so never has a higher price: those of
   * the range's first part of the rank tree, and those of the part in which the offset ends.
   *
   * @return empty if no member is left
   */
  public Optional<ScoredMembers> beyond(
      Bytes from, Optional<Bytes> to, boolean backward, long offset, long wanted) {
    OptionalLong first = firstRank(rows.rows(from, to), backward);
    long rank = first.orElse(0) + (backward ? -offset : offset);
    if (first.isEmpty() || rank < 0 || rank >= size) {
      return Optional.empty();
    }
    RankTree.Leaf leaf = rows.ranks().peek(view, rank);
    long before = backward ? leaf.rank() + leaf.rows() - 1 - rank : rank - leaf.rank();
    KeyRange rest = backward ? rows.rows(from, leaf.to()) : rows.rows(leaf.from(), to);
    ScoredMembers members = open(rest, backward, before + wanted);
    for (long left = before; left > 0; left--) {
      if (!members.next()) {
        members.close();
        return Optional.empty();
      }
    }
    return Optional.of(members);
  }

  /**
   * The rank of the member with which a walk over {@code range} begins; empty if the range ends
   * long before {@link #FAR}. The walk counts up to the next part, whose rank the tree knows.
   */
  private OptionalLong firstRank(KeyRange range, boolean backward) {
    try (ScoredMembers members = open(range, backward, NEAR + RankTree.ROWS_MAX)) {
      RankTree.Leaf leaf = null;
      for (int passed = 0; members.next(); passed++) {
        if (passed == NEAR - 1) {
          leaf = rows.ranks().peek(view, members.place());
        } else if (leaf != null
            && !new KeyRange(leaf.from(), leaf.to()).contains(members.place())) {
          return OptionalLong.of(
              backward ? leaf.rank() - 1 + passed : leaf.rank() + leaf.rows() - passed);
        }
      }
      return OptionalLong.empty();
    }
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
    long rank = backward ? size - 1 - skipped : skipped;
    RankTree.Leaf leaf = rows.ranks().find(view, rank);
    long before = rank - leaf.rank();
    KeyRange rest = rows.rows(leaf.from(), Optional.empty());
    if (!backward) {
      return skip(open(rest, false, wanted + before), before);
    }
    try (StorageCursor first = view.first(rest, false, (int) before + 1)) {
      for (long left = before; left >= 0; left--) {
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
