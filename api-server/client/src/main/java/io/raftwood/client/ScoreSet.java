package io.raftwood.client;

import io.raftwood.client.transport.RankPages;
import io.raftwood.client.transport.Response;
import java.util.OptionalLong;

/**
 * A sorted set: members in the order of their scores, and then of their bytes. An entry's {@link
 * Entry#number} is the score. Thread-safe.
 *
 * <p>An iteration by rank or score throws {@link ConflictException} if the ranks shift between two
 * of its pages, rather than miss or repeat a member. {@link #range} has no such limit.
 */
public final class ScoreSet extends Records {
  ScoreSet(Session session, String name) {
    super(session, Table.sortedSet(name));
  }

  /** Adds the member or sets its score, without an expiry. */
  public void add(byte[] member, long score) {
    add(member, score, WriteOptions.NONE);
  }

  /** Like {@link #add(byte[], long)}. */
  public void add(String member, long score) {
    add(Call.utf8(member), score);
  }

  /**
   * Adds the member or sets its score, as {@code options} say.
   *
   * @throws ConflictException if their condition does not hold
   */
  public void add(byte[] member, long score, WriteOptions options) {
    write(member, table.add(member).with("score", score), options);
  }

  /** Like {@link #add(byte[], long, WriteOptions)}. */
  public void add(String member, long score, WriteOptions options) {
    add(Call.utf8(member), score, options);
  }

  /** Adds to the member's score, which counts as 0 if it is missing. An expiry stays. */
  public void increment(byte[] member, long amount) {
    session.write(table.increment(member, amount));
  }

  /** Like {@link #increment(byte[], long)}. */
  public void increment(String member, long amount) {
    increment(Call.utf8(member), amount);
  }

  /** The number of members before this one, if it exists. */
  public OptionalLong rank(byte[] member) {
    return rank(table.call("zrank", member));
  }

  /** Like {@link #rank(byte[])}. */
  public OptionalLong rank(String member) {
    return rank(Call.utf8(member));
  }

  /** The number of members after this one, if it exists. */
  public OptionalLong descendingRank(byte[] member) {
    return rank(table.call("zrank", member).with("reverse", "true"));
  }

  /** Like {@link #descendingRank(byte[])}. */
  public OptionalLong descendingRank(String member) {
    return descendingRank(Call.utf8(member));
  }

  private OptionalLong rank(Call call) {
    Response reply = session.read(call, NOT_FOUND);
    return reply.ok() ? OptionalLong.of(Long.parseLong(reply.text())) : OptionalLong.empty();
  }

  /** At most {@code limit} members from the lowest score up, after the first {@code offset}. */
  public Entries ascending(long offset, long limit) {
    return members(table.call("zrangebyrank"), offset, limit);
  }

  /** At most {@code limit} members from the highest score down, after the first {@code offset}. */
  public Entries descending(long offset, long limit) {
    return members(table.call("zrevrangebyrank"), offset, limit);
  }

  /** The members with scores within these inclusive bounds, from the lowest up. */
  public Entries ascendingByScore(long min, long max) {
    return members(
        table.call("zrangebyscore").with("min", min).with("max", max), 0, Long.MAX_VALUE);
  }

  /** The members with scores within these inclusive bounds, from the highest down. */
  public Entries descendingByScore(long min, long max) {
    return members(
        table.call("zrevrangebyscore").with("min", min).with("max", max), 0, Long.MAX_VALUE);
  }

  private Entries members(Call call, long offset, long limit) {
    if (offset < 0 || limit < 0) {
      throw new IllegalArgumentException("the offset or the limit is negative");
    }
    return new Entries(() -> {
      RankPages pages =
          new RankPages(new Ranks(session, call.with("noval", "false")), offset, limit);
      return new Entries.Pages(
          pages::hasNext, () -> pages.next().stream().map(table::entry).toList());
    });
  }

  private record Ranks(Session session, Call call) implements RankPages.Source {
    @Override
    public String page(long offset, int size) {
      Response reply = session.read(call.with("offset", offset).with("size", size), NOT_FOUND);
      return reply.ok() ? reply.text() : "[]";
    }

    @Override
    public boolean isTooLarge(RuntimeException failure) {
      return failure instanceof RefusedException e && e.error().equals("page-too-large");
    }

    @Override
    public RuntimeException shifted() {
      return new ConflictException(call.route() + ": the ranks have shifted between two pages");
    }
  }
}
