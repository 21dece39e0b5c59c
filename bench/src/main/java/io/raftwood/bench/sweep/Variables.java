package io.raftwood.bench.sweep;

import java.util.SplittableRandom;
import java.util.function.ToLongFunction;

/** The numbers that fill a {@link Template}; {@code lines.txt} explains them. Not thread-safe. */
final class Variables {
  private static final int PART_MAX = 500;

  /** A prime: its multiples visit each remainder of a smaller number once. */
  private static final long STRIDE = 1_000_000_007;

  private final SplittableRandom random = new SplittableRandom(1);
  private final int size;
  private final boolean loading;
  private long end;
  private long serial;
  private long element;
  private long repetition;

  private Variables(int size, boolean loading, long firstSerial) {
    this.size = size;
    this.loading = loading;
    this.serial = firstSerial - 1;
  }

  /** For operations on random elements. */
  static Variables measuring(int size, long firstSerial) {
    return new Variables(size, false, firstSerial);
  }

  /** For loading {@code count} elements, each of them once. */
  static Variables loading(int size, ToLongFunction<Variables> count) {
    Variables variables = new Variables(size, true, 0);
    variables.end = count.applyAsLong(variables);
    return variables;
  }

  /** The variable, or else the constant, called {@code name}. */
  static ToLongFunction<Variables> named(String name) {
    return switch (name) {
      case "n" -> at -> at.size;
      case "i" -> at -> at.serial;
      case "r" -> at -> at.element;
      case "j" -> at -> at.repetition;
      case "x" -> at -> at.random.nextInt(Integer.MAX_VALUE);
      case "part" -> at -> Math.min(PART_MAX, at.end - at.serial);
      default -> {
        long constant = Long.parseLong(name);
        yield _ -> constant;
      }
    };
  }

  /** Whether elements are left to load. */
  boolean hasNext() {
    return serial + 1 < end;
  }

  /** Goes on to the next element, which is the {@code index}th of its request. */
  void next(long index) {
    serial++;
    repetition = index;
    element = loading ? serial * STRIDE % size : random.nextInt(size);
  }
}
