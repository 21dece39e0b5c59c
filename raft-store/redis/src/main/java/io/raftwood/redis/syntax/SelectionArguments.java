package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.MemberRange;
import io.raftwood.redis.MemberSelection;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.SortedSetRead;
import io.raftwood.redis.SortedSetWrite;

/**
 * The parser of {@code ZRANGE} and related commands. For one call.
 *
 * <p>An option that the command's name already implies is rejected.
 */
final class SelectionArguments {
  /** The kind of range. */
  enum By {
    /** Chosen by an option; ranks by default. */
    ANY,
    RANK,
    SCORE,
    /** Lexicographic. */
    NAME
  }

  /** The direction of the range. */
  enum Order {
    /** Chosen by an option; ascending by default. */
    ANY,
    FORWARD,
    BACKWARD
  }

  private final Arguments arguments;
  private By by;
  private Order order;
  private boolean withScores;
  private long offset;
  private long limit = -1;

  private SelectionArguments(Arguments arguments, By by, Order order) {
    this.arguments = arguments;
    this.by = by;
    this.order = order;
  }

  /** {@code key first last [options]}, as a read. */
  static RedisCommand select(Arguments arguments, By by, Order order) {
    SelectionArguments options = new SelectionArguments(arguments, by, order);
    MemberSelection selection = options.read(true);
    return new SortedSetRead.Select(selection, options.withScores);
  }

  /** {@code destination key first last [options]}. */
  static RedisCommand store(Arguments arguments) {
    Bytes to = arguments.key();
    return new SortedSetWrite.StoreSelection(
        to, new SelectionArguments(arguments, By.ANY, Order.ANY).read(false));
  }

  private MemberSelection read(boolean maySayScores) {
    Bytes key = arguments.key();
    Bytes first = arguments.any();
    Bytes last = arguments.any();
    while (arguments.hasNext()) {
      take(arguments.option(), maySayScores);
    }
    boolean byRank = by == By.ANY || by == By.RANK;
    if (limit != -1 && byRank) {
      throw RedisSyntaxException.of(
          "syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
    }
    if (withScores && by == By.NAME) {
      throw RedisSyntaxException.of(
          "syntax error, WITHSCORES not supported in combination with BYLEX");
    }
    boolean backward = order == Order.BACKWARD;
    if (byRank) {
      return new MemberSelection(key, RangeArguments.ranks(first, last), backward, 0, -1);
    }
    Bytes least = backward ? last : first;
    Bytes greatest = backward ? first : last;
    MemberRange range =
        by == By.SCORE
            ? RangeArguments.scores(least, greatest)
            : RangeArguments.names(least, greatest);
    return new MemberSelection(key, range, backward, offset, limit);
  }

  private void take(String option, boolean maySayScores) {
    if (option.equals("withscores") && maySayScores) {
      withScores = true;
    } else if (option.equals("limit") && arguments.left() >= 2) {
      offset = arguments.number();
      limit = arguments.number();
    } else if (option.equals("rev") && order == Order.ANY) {
      order = Order.BACKWARD;
    } else if (option.equals("bylex") && by == By.ANY) {
      by = By.NAME;
    } else if (option.equals("byscore") && by == By.ANY) {
      by = By.SCORE;
    } else {
      throw arguments.syntaxError();
    }
  }
}
