package io.raftwood.redis;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.IntFunction;

/**
 * The elements of a long reply, decoded one at a time when they are asked for. As objects, a
 * million short ones would take ten times their size, outside of any budget. Immutable.
 */
public final class EncodedReplies extends AbstractList<RedisReply> implements RandomAccess {
  private final int[] starts;
  private final IntFunction<RedisReply> decoder;

  /** Takes over {@code starts}, the offset of each element for {@code decoder}. */
  public EncodedReplies(int[] starts, IntFunction<RedisReply> decoder) {
    this.starts = starts;
    this.decoder = decoder;
  }

  /** Like {@link List#copyOf}, but these stay encoded. */
  static List<RedisReply> copyOf(List<RedisReply> replies) {
    return replies instanceof EncodedReplies ? replies : List.copyOf(replies);
  }

  @Override
  public RedisReply get(int index) {
    return decoder.apply(starts[index]);
  }

  @Override
  public int size() {
    return starts.length;
  }
}
