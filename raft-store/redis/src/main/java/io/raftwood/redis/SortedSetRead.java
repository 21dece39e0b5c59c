package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import java.util.List;

/**
 * A read of sorted sets. Evaluated by {@code SortedSetReader}, encoded by {@link
 * SortedSetReadCodec}.
 */
public sealed interface SortedSetRead extends RedisRead.OfObjects {
  <R> R dispatch(Handler<R> handler);

  /**
   * The scores of members, nil for those that are not there: {@code ZSCORE ZMSCORE}.
   *
   * @param inArray whether they come in an array; else it is one
   */
  record Scores(Bytes key, boolean inArray, List<Bytes> members) implements SortedSetRead {
    public Scores {
      members = List.copyOf(members);
    }

    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.scores(this);
    }
  }

  /**
   * The rank of a member; nil if it is absent: {@code ZRANK ZREVRANK}.
   *
   * @param backward whether the greatest is the first
   */
  record Rank(Bytes key, boolean backward, Bytes member) implements SortedSetRead {
    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.rank(this);
    }
  }

  /** How many members there are in a range: {@code ZCOUNT ZLEXCOUNT}. */
  record Count(Bytes key, MemberRange range) implements SortedSetRead {
    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.count(this);
    }
  }

  /** Members in their order: {@code ZRANGE} and related commands. */
  record Select(MemberSelection selection, boolean withScores) implements SortedSetRead {
    @Override
    public List<Bytes> keys() {
      return List.of(selection.key());
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.select(this);
    }
  }

  /** A set operation: {@code ZUNION ZINTER ZDIFF}. */
  record Combine(Combination combination, boolean withScores) implements SortedSetRead {
    @Override
    public List<Bytes> keys() {
      return combination.keys();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.combine(this);
    }
  }

  /**
   * How many members are in all sets: {@code ZINTERCARD}.
   *
   * @param limit where to stop counting; 0 = no limit
   */
  record CountCommon(List<Bytes> keys, long limit) implements SortedSetRead {
    public CountCommon {
      keys = List.copyOf(keys);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.countCommon(this);
    }
  }

  /** One method for each command. */
  interface Handler<R> {
    R scores(Scores query);

    R rank(Rank query);

    R count(Count query);

    R select(Select query);

    R combine(Combine query);

    R countCommon(CountCommon query);
  }
}
