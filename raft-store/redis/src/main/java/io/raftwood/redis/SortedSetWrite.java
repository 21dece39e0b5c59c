package io.raftwood.redis;

import static io.raftwood.redis.CommandFlag.ALLOWED_WHEN_FULL;
import static io.raftwood.redis.CommandFlag.FILLS_QUEUE;
import static io.raftwood.redis.CommandFlag.RETURNS_DATA;
import static io.raftwood.redis.CommandFlag.STORES_ARGUMENTS;
import static io.raftwood.redis.CommandFlag.TAKES_JOBS;

import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * A write to sorted sets. Applied by {@code SortedSetWriter}, encoded by {@link
 * SortedSetWriteCodec}.
 */
public sealed interface SortedSetWrite extends RedisWrite.OfObjects {
  <R> R dispatch(Handler<R> handler);

  /** A member and its score, or what is added to it. */
  record Scored(double score, Bytes member) {}

  /** Which scores {@link Add} replaces. */
  enum Than {
    /** All. */
    ANY,
    /** {@code GT}: scores less than the new one. */
    LESS,
    /** {@code LT}: scores greater than the new one. */
    GREATER
  }

  /** The mode and reply format of {@link Add}. */
  enum AddReply {
    /** Sets scores, and replies with the number of new members. */
    ADDED,
    /** Sets scores, and replies with the number of new or changed members. */
    CHANGED,
    /** Increments one score, and replies with the sum; nil if nothing was written. */
    SCORE
  }

  /**
   * Gives members their scores: {@code ZADD ZINCRBY}.
   *
   * @param when whether it is for new members, for others or for all
   */
  record Add(Bytes key, RedisWrite.When when, Than than, AddReply reply, List<Scored> members)
      implements SortedSetWrite {
    public Add {
      members = List.copyOf(members);
    }

    @Override
    public boolean has(CommandFlag flag) {
      return flag == STORES_ARGUMENTS || flag == FILLS_QUEUE;
    }

    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.add(this);
    }
  }

  /** Removes members, and replies with how many: {@code ZREMRANGEBYRANK} and related commands. */
  record RemoveRange(Bytes key, MemberRange range) implements SortedSetWrite {
    @Override
    public boolean has(CommandFlag flag) {
      return flag == ALLOWED_WHEN_FULL;
    }

    @Override
    public List<Bytes> keys() {
      return List.of(key);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.removeRange(this);
    }
  }

  /** The reply format of {@link Pop}. */
  enum PopReply {
    /** A member and its score. */
    ONE,
    /** Members with their scores. */
    PAIRS,
    /** The set's name, then arrays of a member and its score; nil if there is no set. */
    NAMED
  }

  /**
   * Removes the first or last members and replies with them: {@code ZPOPMIN ZPOPMAX ZMPOP}.
   *
   * @param keys the first one that exists is popped from
   * @param greatest whether those with the greatest scores go
   * @param count how many at most
   */
  record Pop(List<Bytes> keys, boolean greatest, long count, PopReply reply)
      implements SortedSetWrite {
    public Pop {
      keys = List.copyOf(keys);
    }

    @Override
    public boolean has(CommandFlag flag) {
      return flag == RETURNS_DATA || flag == ALLOWED_WHEN_FULL || flag == TAKES_JOBS;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.pop(this);
    }
  }

  /** Makes a sorted set of members of another, and replies with its size: {@code ZRANGESTORE}. */
  record StoreSelection(Bytes to, MemberSelection selection) implements SortedSetWrite {
    @Override
    public boolean has(CommandFlag flag) {
      return flag == FILLS_QUEUE;
    }

    @Override
    public List<Bytes> keys() {
      return List.of(to, selection.key());
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.storeSelection(this);
    }
  }

  /**
   * Makes a sorted set of several others, and replies with its size: {@code ZUNIONSTORE ZINTERSTORE
   * ZDIFFSTORE}.
   */
  record StoreCombination(Bytes to, Combination combination) implements SortedSetWrite {
    @Override
    public boolean has(CommandFlag flag) {
      return flag == FILLS_QUEUE;
    }

    @Override
    public List<Bytes> keys() {
      List<Bytes> all = new ArrayList<>(combination.keys());
      all.add(0, to);
      return all;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.storeCombination(this);
    }
  }

  /** One method for each command. */
  interface Handler<R> {
    R add(Add command);

    R removeRange(RemoveRange command);

    R pop(Pop command);

    R storeSelection(StoreSelection command);

    R storeCombination(StoreCombination command);
  }
}
