package io.raftwood.server.redis.session;

import io.raftwood.raft.transaction.Transaction;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.server.client.ByteBudget;
import io.raftwood.server.redis.resp.ReplyWriter;
import java.util.List;

/**
 * What waits for one client, counted in the memory for the answers of all. Most libraries send a
 * whole pipeline before they take the first reply, so there must be room for many; but who takes
 * none must not fill the memory of all. For one thread.
 */
public final class OutputBufferAccount {
  /** So little is not worth counting. */
  private static final int FREE_BYTES = 16 << 10;

  /** So much every client may leave, unless there are thousands. */
  private static final int ALWAYS_BYTES = 64 << 10;

  /** With more, no further call is carried out: enough for a million short replies. */
  private static final int BYTES_MAX = 8 << 20;

  private static final RedisReply.Error OVER_BUDGET =
      new RedisReply.Error(
          "TRYAGAIN", "overloaded, nothing was done: clients have too many large replies to read");

  private final ReplyWriter replies;
  private final ByteBudget responses;
  private long counted;
  private boolean closed;

  /** Counts in {@code responses} what waits in {@code replies}. */
  public OutputBufferAccount(ReplyWriter replies, ByteBudget responses) {
    this.replies = replies;
    this.responses = responses;
  }

  /** What to say to a call that has only read: {@code reply} if {@code replies} has room for it. */
  public static RedisReply admitted(RedisReply reply, ByteBudget replies) {
    return hasCapacity(length(reply), replies) ? reply : OVER_BUDGET;
  }

  /** Refuses, before anything is done, what may be answered with so many bytes. */
  public static void requireCapacity(long bytes, ByteBudget replies) {
    if (!hasCapacity(bytes, replies)) {
      throw new RedisSyntaxException(OVER_BUDGET);
    }
  }

  /** Whether {@code call} may be carried out: a write's reply cannot be given up afterwards. */
  public static boolean hasCapacityFor(ParsedRequest call, ByteBudget replies) {
    return !call.writes()
        || !call.reads()
        || replies.hasCapacity(
            call.has(CommandFlag.SCRIPT) || call.has(CommandFlag.LONG_REPLY)
                ? Transaction.LARGE_RESULTS_BYTES_MAX
                : Transaction.RESULTS_BYTES_MAX);
  }

  /** Refuses {@code call} unless it {@link #hasCapacityFor has room}. */
  public static void requireCapacityFor(ParsedRequest call, ByteBudget replies) {
    if (!hasCapacityFor(call, replies)) {
      throw new RedisSyntaxException(OVER_BUDGET);
    }
  }

  private static boolean hasCapacity(long bytes, ByteBudget replies) {
    return bytes <= FREE_BYTES || replies.hasCapacity(bytes);
  }

  /** The bytes of the values in {@code reply}. */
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
    long bytes = 0;
    for (RedisReply reply : replies) {
      bytes += length(reply);
    }
    return bytes;
  }

  /** Whether there may be one more; up to {@code share} bytes every client may leave. */
  public boolean leavesCapacity(int share) {
    count();
    long bytes = replies.held();
    return bytes <= Math.min(ALWAYS_BYTES, share) || bytes <= BYTES_MAX && responses.isHalfFree();
  }

  /** Counts what waits now; when there is more, and when the client has taken some. */
  public void count() {
    long bytes = closed || replies.held() <= FREE_BYTES ? 0 : replies.held();
    if (bytes > counted) {
      responses.acquire(bytes - counted);
    } else if (bytes < counted) {
      responses.release(counted - bytes);
    }
    counted = bytes;
  }

  /** Whether the heap is in danger, and this client leaves more than its {@code share}. */
  public boolean isTooMuch(int share) {
    return counted > Math.min(ALWAYS_BYTES, share) && responses.isOverdrawn();
  }

  /** The client takes no more. */
  public void close() {
    closed = true;
    count();
  }
}
