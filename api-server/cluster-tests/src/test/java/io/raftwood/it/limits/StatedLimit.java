package io.raftwood.it.limits;

import io.raftwood.it.Probe;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A limit of the manual, and how to try it.
 *
 * @param below the size that must succeed
 * @param above the size that must be refused; empty if nothing can ask for more
 * @param refusal a part of what is said then
 * @param probe makes the request of a size
 */
record StatedLimit(
    String name, int below, OptionalInt above, String refusal, IntFunction<Probe> probe) {
  static final int KIB = 1 << 10;
  static final int MIB = 1 << 20;

  /** One that holds to the unit. */
  static StatedLimit exact(String name, int most, String refusal, IntFunction<Probe> probe) {
    return between(name, most, most + 1, refusal, probe);
  }

  /** One that counts some overhead, too. */
  static StatedLimit between(
      String name, int below, int above, String refusal, IntFunction<Probe> probe) {
    return new StatedLimit(name, below, OptionalInt.of(above), refusal, probe);
  }

  /** The most that can be asked for. */
  static StatedLimit largest(String name, Supplier<Probe> probe) {
    return new StatedLimit(name, 0, OptionalInt.empty(), "", size -> probe.get());
  }

  /** A text of so many bytes. */
  static String text(int bytes) {
    return "v".repeat(bytes);
  }

  /** What {@code part} makes of the numbers from 0 to before {@code count}, as one text. */
  static String each(int count, IntFunction<String> part) {
    return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining());
  }

  /** So many steps of a setup. */
  static Probe[] steps(int count, IntFunction<Probe> step) {
    return IntStream.range(0, count).mapToObj(step).toArray(Probe[]::new);
  }
}
