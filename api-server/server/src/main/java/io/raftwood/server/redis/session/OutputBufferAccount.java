package io.raftwood.server.redis.session;

import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.EncodedReplies;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.server.redis.resp.ReplyWriter;
import java.util.List;

/**
 * Counts one client's unsent replies against the shared budget. Most libraries send a whole
 * pipeline before they read, so many replies must fit; but a client that reads none must not
 * exhaust the budget. For one thread.
 */
public final class OutputBufferAccount {
  /** Output up to this size is not counted against the budget. */
  private static final int FREE_BYTES = 16 << 10;

  /** Every client may leave this much unread, unless there are thousands. */
  private static final int ALWAYS_BYTES = 64 << 10;

  /** Above this, execution pauses: enough for a million small replies. */
  private static final int BYTES_MAX = 8 << 20;

  /** What an element takes beside its value, encoded for the log or for the client. */
  private static final int FRAMING_BYTES = 8;

  static final RedisReply.Error OVER_BUDGET =
      new RedisReply.Error(
          "TRYAGAIN", "overloaded, nothing was done: clients have too many large replies to read");

  private final ReplyWriter replies;
  private final ByteBudget budget;
  private long counted;
  private boolean closed;

  public OutputBufferAccount(ReplyWriter replies, ByteBudget budget) {
    this.replies = replies;
    this.budget = budget;
  }

  /** Returns the {@code reply} of a read if it fits into the budget, otherwise an error. */
  public static RedisReply admitted(RedisReply reply, ByteBudget replies) {
    long bytes = length(reply);
    // A sole reply always has capacity, but an overdraft would close its connection halfway.
    boolean endangered = bytes > FREE_BYTES && replies.isNearlyOverdrawnBy(bytes);
    return hasCapacity(bytes, replies) && !endangered ? reply : OVER_BUDGET;
  }

  /** Rejects a request before execution if a reply of {@code bytes} would not fit. */
  public static void requireCapacity(long bytes, ByteBudget replies) {
    if (!hasCapacity(bytes, replies)) {
      throw new RedisSyntaxException(OVER_BUDGET);
    }
  }

  /** Whether {@code call} may be executed: a write's reply cannot be dropped afterwards. */
  public static boolean hasCapacityFor(ParsedRequest call, ByteBudget replies) {
    return !call.writes()
        || !call.reads()
        || replies.hasCapacity(
            call.has(CommandFlag.SCRIPT) || call.has(CommandFlag.LONG_REPLY)
                ? Transaction.LARGE_RESULTS_BYTES_MAX
                : Transaction.RESULTS_BYTES_MAX);
  }

  /** Rejects {@code call} unless {@link #hasCapacityFor} holds. */
  public static void requireCapacityFor(ParsedRequest call, ByteBudget replies) {
    if (!hasCapacityFor(call, replies)) {
      throw new RedisSyntaxException(OVER_BUDGET);
    }
  }

  private static boolean hasCapacity(long bytes, ByteBudget replies) {
    return bytes <= FREE_BYTES || replies.hasCapacity(bytes);
  }

  /** The bytes of the values in {@code reply}, and of the framing of a long array. */
  public static long length(RedisReply reply) {
    if (reply instanceof RedisReply.Bulk bulk) {
      return bulk.value().length();
    }
    if (reply instanceof RedisReply.Resp3 value) {
      return value.text().length();
    }
    if (reply instanceof RedisReply.Status status) {
      return status.text().length();
    }
    if (reply instanceof RedisReply.Error error) {
      return (long) error.code().length() + error.message().length();
    }
    if (reply instanceof RedisReply.Array array) {
      return length(array.replies());
    }
    return reply instanceof RedisReply.Shaped shaped ? length(shaped.replies()) : 0;
  }

  private static long length(List<RedisReply> replies) {
    long bytes = replies instanceof EncodedReplies ? (long) FRAMING_BYTES * replies.size() : 0;
    for (RedisReply reply : replies) {
      bytes += length(reply);
    }
    return bytes;
  }

  /** Whether another reply may be buffered; {@code share} is the connection's quota. */
  public boolean leavesCapacity(int share) {
    count();
    long bytes = replies.held();
    return bytes <= Math.min(ALWAYS_BYTES, share) || bytes <= BYTES_MAX && budget.isHalfFree();
  }

  /** Updates the account; called after replies were buffered or sent. */
  public void count() {
    long bytes = closed || replies.held() <= FREE_BYTES ? 0 : replies.held();
    budget.adjust(bytes - counted);
    counted = bytes;
  }

  /** Whether the budget is overdrawn, and this client has more than its {@code share} unread. */
  public boolean isTooMuch(int share) {
    return counted > Math.min(ALWAYS_BYTES, share) && budget.isOverdrawn();
  }

  public void close() {
    closed = true;
    count();
  }
}
