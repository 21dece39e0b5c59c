package io.raftwood.tree.model;

import io.raftwood.bytes.Bytes;
import java.util.Comparator;
import java.util.function.BinaryOperator;

/**
 * The bounds of a walk over keys, which ascends unless its query says otherwise.
 *
 * @param from where to start, exclusive; empty = from the end that the walk starts at
 * @param to where to end, inclusive; empty = to the other end
 */
public record TreeBounds(Bytes from, Bytes to) {
  public static final TreeBounds ALL = new TreeBounds(Bytes.EMPTY, Bytes.EMPTY);

  /** Keys are UTF-8, which never has this byte: it sorts after whatever may follow a prefix. */
  private static final Bytes ABOVE_TEXT = Bytes.of(0xff);

  /**
   * Narrows these bounds to the keys that begin with {@code prefix}, which is UTF-8. So a prefix
   * needs no query of its own, and no feature level.
   *
   * @param reverse whether the walk descends
   */
  public TreeBounds within(Bytes prefix, boolean reverse) {
    if (prefix.isEmpty()) {
      return this;
    }
    Comparator<Bytes> order = reverse ? Comparator.reverseOrder() : Comparator.naturalOrder();
    Bytes start = reverse ? prefix.behindPrefix().orElseThrow() : before(prefix);
    Bytes end = reverse ? prefix : lastWith(prefix);
    return new TreeBounds(
        tighter(from, start, BinaryOperator.maxBy(order)),
        tighter(to, end, BinaryOperator.minBy(order)));
  }

  private static Bytes tighter(Bytes given, Bytes ofPrefix, BinaryOperator<Bytes> choice) {
    return given.isEmpty() ? ofPrefix : choice.apply(given, ofPrefix);
  }

  /** A point below {@code key} with no key in between. */
  private static Bytes before(Bytes key) {
    Bytes head = key.slice(0, key.length() - 1);
    int last = key.at(key.length() - 1);
    return last == 0 ? head : lastWith(head.concat(Bytes.of(last - 1)));
  }

  /** A point that no key with {@code prefix} is above. */
  private static Bytes lastWith(Bytes prefix) {
    return prefix.length() == TreeLimits.KEY_BYTES_MAX ? prefix : prefix.concat(ABOVE_TEXT);
  }
}
