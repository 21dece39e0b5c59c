package io.raftwood.redis.machine.zset;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.ScoreOrder;
import io.raftwood.kv.object.ScoredMembers;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.level.Feature;
import io.raftwood.redis.LexBound;
import io.raftwood.redis.MemberRange;
import io.raftwood.redis.MemberSelection;
import io.raftwood.redis.ScoreBound;
import io.raftwood.redis.SortedSetWrite.Scored;
import io.raftwood.redis.machine.command.WorkLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rank and range queries on an existing sorted set. */
public final class SortedSet {
  private static final Bytes NEXT = Bytes.of(0);

  private final FoundObject object;
  private final ScoreOrder order;
  private final WorkLimit workLimit;

  public SortedSet(FoundObject object, WorkLimit workLimit) {
    this.workLimit = workLimit;
    this.object = object;
    this.order = ScoreOrder.of(object);
  }

  Optional<Double> score(Bytes member) {
    return object.get(member).map(ScoreValue::score);
  }

  /** The rank of {@code member}; empty if it is absent. */
  Optional<Long> rank(Bytes member, boolean backward) {
    return object
        .get(member)
        .map(score -> order.rank(score.concat(member)))
        .map(rank -> backward ? object.size() - 1 - rank : rank);
  }

  long count(MemberRange range) {
    if (range instanceof MemberRange.ByRank ranks) {
      return Ranks.of(ranks, object.size()).count();
    }
    Optional<Bytes> from = from(range);
    if (from.isEmpty()) {
      return 0;
    }
    long end = to(range).map(order::rank).orElse(object.size());
    return Math.max(0, end - order.rank(from.get()));
  }

  /** The length of {@code range} in arithmetic that overflows, as the lower levels compute it. */
  long wrappedCount(MemberRange.ByRank range) {
    Ranks ranks = Ranks.of(range, object.size());
    return ranks.last() - ranks.first() + 1;
  }

  /** An inclusive range of ranks, from 0. Empty if {@code first > last}. */
  private record Ranks(long first, long last) {
    long count() {
      return first > last ? 0 : last - first + 1;
    }

    static Ranks of(MemberRange.ByRank range, long size) {
      return new Ranks(
          Math.max(0, fromStart(range.first(), size)),
          Math.min(size - 1, fromStart(range.last(), size)));
    }

    private static long fromStart(long rank, long size) {
      return rank < 0 ? size + rank : rank;
    }
  }

  /** Where a range begins in the order of scores; empty = behind all members. */
  private Optional<Bytes> from(MemberRange range) {
    return range instanceof MemberRange.ByScore scores
        ? place(scores.from())
        : place(((MemberRange.ByName) range).from());
  }

  /** Where a range ends in the order of scores; empty = after all members. */
  private Optional<Bytes> to(MemberRange range) {
    return range instanceof MemberRange.ByScore scores
        ? place(scores.to())
        : place(((MemberRange.ByName) range).to());
  }

  private static Optional<Bytes> place(ScoreBound cut) {
    return Optional.of(ScoreOrder.place(cut.score(), cut.behind()));
  }

  /** Meaningful only if the members are in byte order, as when all scores are equal. */
  private Optional<Bytes> place(LexBound cut) {
    if (cut.equals(LexBound.START)) {
      return Optional.of(Bytes.EMPTY);
    }
    if (cut.member().isEmpty()) {
      return Optional.empty();
    }
    Bytes least = cut.behind() ? cut.member().get().concat(NEXT) : cut.member().get();
    double lowest = member(0, false).score();
    return workLimit.isLegacy() || lowest == member(0, true).score()
        ? Optional.of(ScoreValue.of(lowest).concat(least))
        : search(least);
  }

  /** The place of the first member from {@code least} on, by bisection of the ranks. */
  private Optional<Bytes> search(Bytes least) {
    Optional<Bytes> place = Optional.empty();
    long low = 0;
    long high = object.size();
    while (low < high) {
      long middle = (low + high) >>> 1;
      Scored found = member(middle, false);
      if (found.member().compareTo(least) < 0) {
        low = middle + 1;
      } else {
        high = middle;
        place = Optional.of(ScoreValue.of(found.score()).concat(found.member()));
      }
    }
    return place;
  }

  private Scored member(long rank, boolean backward) {
    try (ScoredMembers members = order.behind(rank, backward, 1)) {
      members.next();
      return new Scored(members.score(), members.member());
    }
  }

  /** The members that a selection means, in its order. */
  public List<Scored> members(MemberSelection selection) {
    boolean backward = selection.backward();
    if (selection.range() instanceof MemberRange.ByRank range) {
      Ranks ranks = Ranks.of(range, object.size());
      return ranks.count() == 0
          ? List.of()
          : taken(order.behind(ranks.first(), backward, ranks.count()), 0, ranks.count());
    }
    Optional<Bytes> from = from(selection.range());
    if (from.isEmpty() || selection.offset() < 0 || selection.limit() == 0) {
      return List.of();
    }
    long offset = Math.min(selection.offset(), object.size());
    long limit = selection.limit() < 0 ? object.size() : selection.limit();
    long wanted = Math.min(limit, object.size());
    Optional<Bytes> to = to(selection.range());
    if (offset >= ScoreOrder.FAR && Feature.RANK_SHORTCUTS.isEnabledAt(workLimit.level())) {
      return order
          .beyond(from.get(), to, backward, offset, wanted)
          .map(rest -> taken(rest, 0, limit))
          .orElse(List.of());
    }
    return taken(order.between(from.get(), to, backward, offset + wanted), offset, limit);
  }

  /**
   * The members before and behind {@code range}, which has {@code count} of them, from 1; empty if
   * they have more than {@code bytesMax}.
   */
  Optional<List<Scored>> outside(MemberRange range, long count, long bytesMax) {
    long before =
        range instanceof MemberRange.ByRank ranks
            ? Ranks.of(ranks, object.size()).first()
            : order.rank(from(range).orElseThrow());
    List<Scored> members = new ArrayList<>();
    long bytes = 0;
    for (Ranks side :
        List.of(new Ranks(0, before - 1), new Ranks(before + count, object.size() - 1))) {
      if (side.count() == 0) {
        continue;
      }
      try (ScoredMembers walk = order.behind(side.first(), false, side.count())) {
        for (long left = side.count(); left > 0 && walk.next(); left--) {
          Bytes member = walk.member();
          bytes += member.length();
          if (bytes > bytesMax) {
            return Optional.empty();
          }
          workLimit.take(member);
          members.add(new Scored(walk.score(), member));
        }
      }
    }
    return Optional.of(members);
  }

  private List<Scored> taken(ScoredMembers rest, long offset, long limit) {
    List<Scored> taken = new ArrayList<>();
    try (rest) {
      for (long passed = 0; taken.size() < limit && rest.next(); passed++) {
        workLimit.look();
        if (passed >= offset) {
          Bytes member = rest.member();
          workLimit.take(member);
          taken.add(new Scored(rest.score(), member));
        }
      }
    }
    return taken;
  }
}
