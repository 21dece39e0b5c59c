package io.raftwood.client;

import java.util.Arrays;
import java.util.List;

/**
 * Translates a {@link Range} for the DT API, whose walks exclude the key at which they start and
 * include the one at which they end.
 */
final class TreeBounds {
  private static final int KEY_BYTES_MAX = 4096;

  /** The greatest code point of each length in UTF-8, up to three bytes. */
  private static final List<String> GREATEST = List.of("", "\u007f", "\u07ff", "\uffff");

  private TreeBounds() {}

  static Call ascending(Range range, Call call) {
    Call bounded = range.narrow(call);
    for (String name : List.of("from", "to")) {
      if (range.bound(name).isPresent()) {
        bounded = bounded.with(name, below(range.bound(name).get()));
      }
    }
    return bounded;
  }

  static Call descending(Range range, Call call) {
    return range
        .narrow(call)
        .with("from", range.bound("to").orElse(new byte[0]))
        .with("to", range.bound("from").orElse(new byte[0]))
        .with("reverse", "true");
  }

  /** The greatest key below {@code bound}. There is one, since keys are short and are UTF-8. */
  static String below(byte[] bound) {
    String key = Call.text(bound);
    if (!Arrays.equals(Call.utf8(key), bound) || bound.length > KEY_BYTES_MAX || key.equals("\0")) {
      throw new IllegalArgumentException(
          "a tree's bound must be UTF-8 of at most 4096 bytes, and not just a NUL");
    }
    int last = key.codePointBefore(key.length());
    String head = key.substring(0, key.length() - Character.charCount(last));
    if (last == 0) {
      return head;
    }
    head +=
        Character.toString(
            last == Character.MAX_SURROGATE + 1 ? Character.MIN_SURROGATE - 1 : last - 1);
    int room = KEY_BYTES_MAX - Call.utf8(head).length;
    return head
        + Character.toString(Character.MAX_CODE_POINT).repeat(room / 4)
        + GREATEST.get(room % 4);
  }
}
