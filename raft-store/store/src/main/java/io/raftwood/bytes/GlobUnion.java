package io.raftwood.bytes;

import java.util.List;
import java.util.function.LongConsumer;

/**
 * Matches a name against several short patterns in one pass, without backtracking: a bit-parallel
 * automaton (shift-and). A pattern has one state for its start, and one behind each token but a
 * star, which is a loop. Immutable.
 */
public final class GlobUnion {
  private final int words;
  private final long[] starts;
  private final long[] ends;
  private final long[] loops;
  private final long[] enteredByAny;

  /** For each byte, the words of the other states that it leads to. */
  private final long[] entered;

  /** What character sets have added to the work of compiling. */
  private int setSteps;

  public GlobUnion(List<Glob> patterns) {
    words = patterns.stream().mapToInt(glob -> glob.text().length() + 1).sum() / Long.SIZE + 1;
    starts = new long[words];
    ends = new long[words];
    loops = new long[words];
    enteredByAny = new long[words];
    entered = new long[words << Byte.SIZE];
    int state = 0;
    for (Glob pattern : patterns) {
      state = add(new GlobTokens(pattern.text()), state) + 1;
    }
  }

  /** Returns the pattern's last state. */
  private int add(GlobTokens tokens, int start) {
    int state = start;
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.isStar(i)) {
        set(loops, state);
      } else if (tokens.isAnyByte(i)) {
        set(enteredByAny, ++state);
      } else {
        enterBy(tokens.accepted(i), ++state);
      }
    }
    set(starts, start);
    set(ends, state);
    return state;
  }

  private void enterBy(int[] bytes, int state) {
    for (int next : bytes) {
      set(entered, next * words * Long.SIZE + state);
    }
    setSteps += Math.max(0, bytes.length - 1);
  }

  private static void set(long[] bits, int bit) {
    bits[bit / Long.SIZE] |= 1L << (bit % Long.SIZE);
  }

  /**
   * Whether a pattern matches all of {@code name}.
   *
   * @param meter is told the steps: for each byte that is read, one per 64 bytes of patterns; and
   *     those of compiling sets, since a command may have compiled them for this one match
   */
  public boolean matches(Bytes name, LongConsumer meter) {
    long[] active = starts.clone();
    int read = 0;
    boolean open = true;
    while (open && read < name.length()) {
      open = advance(active, name.at(read++));
    }
    meter.accept(setSteps + (long) read * words);
    for (int word = 0; word < words; word++) {
      if ((active[word] & ends[word]) != 0) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether later bytes matter: a state is left, and none is a pattern's final star. */
  private boolean advance(long[] active, int next) {
    long carry = 0;
    long left = 0;
    long certain = 0;
    for (int word = 0; word < words; word++) {
      long before = active[word];
      long allowed = entered[next * words + word] | enteredByAny[word];
      active[word] = (((before << 1) | carry) & allowed) | (before & loops[word]);
      carry = before >>> (Long.SIZE - 1);
      left |= active[word];
      certain |= active[word] & ends[word] & loops[word];
    }
    return left != 0 && certain == 0;
  }
}
