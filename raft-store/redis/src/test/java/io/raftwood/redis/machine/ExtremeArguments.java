package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.redis.RedisNumbers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Replaces arguments of ordinary calls by extreme ones. */
record ExtremeArguments(SplittableRandom random) {
  private static final List<Bytes> ENDS_OF_64_BITS =
      arguments(
          "9223372036854775807 9223372036854775806 9223372036854775808 4611686018427387904"
              + " -9223372036854775808 -9223372036854775807 -9223372036854775809"
              + " -4611686018427387905");
  private static final List<Bytes> INTEGERS =
      Stream.concat(
              ENDS_OF_64_BITS.stream(),
              arguments("0 1 -1 100 2147483647 2147483648 -2147483648 -2147483649 4294967296")
                  .stream())
          .toList();

  /** Without -0, which Redis shows and Raftwood does not have. */
  private static final List<Bytes> DOUBLES =
      arguments("inf -inf nan 1.7976931348623157e308 -1.7976931348623157e308 1e-300 1e999");

  /** As long as a key may be, and a member; and one byte more. */
  private static final List<Bytes> LONG =
      Stream.of(KvLimits.KEY_BYTES_MAX, KvLimits.ELEMENT_BYTES_MAX)
          .flatMap(length -> Stream.of(length, length + 1))
          .map(length -> Bytes.utf8("a".repeat(length)))
          .toList();

  /** Their results depend on chance or on the width of a float, or fill the memory of Redis. */
  private static final Set<String> INCOMPARABLE =
      Set.of(
          "spop",
          "srandmember",
          "hrandfield",
          "zrandmember",
          "incrbyfloat",
          "hincrbyfloat",
          "setbit");

  private static boolean isComparable(List<Bytes> call) {
    String name = call.get(0).toUtf8();
    boolean ofOneScore = name.equals("zadd") && call.size() > 1 && call.get(1).at(0) == 'l';
    return !INCOMPARABLE.contains(name) && !name.endsWith("scan") && !ofOneScore;
  }

  private static List<Bytes> arguments(String text) {
    return Stream.of(text.split(" ")).map(Bytes::utf8).toList();
  }

  private Bytes one(List<Bytes> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** {@code call} with any arguments, perhaps with one of them many times. */
  List<Bytes> any(List<Bytes> call) {
    List<Bytes> arguments = new ArrayList<>(call);
    for (int at = 1; at < arguments.size(); at++) {
      if (RedisNumbers.whole(arguments.get(at)).isPresent() && random.nextInt(3) == 0) {
        arguments.set(at, one(random.nextInt(5) == 0 ? DOUBLES : INTEGERS));
      } else if (random.nextInt(25) == 0) {
        arguments.set(at, random.nextInt(8) == 0 ? one(LONG) : Bytes.EMPTY);
      }
    }
    if (arguments.size() > 1 && random.nextInt(30) == 0) {
      arguments.addAll(Collections.nCopies(random.nextInt(1000), arguments.getLast()));
    }
    return arguments;
  }

  /** {@code call} with those extreme numbers for which Redis has to give the same reply. */
  List<Bytes> comparable(List<Bytes> call) {
    if (!isComparable(call)) {
      return call;
    }
    String name = call.get(0).toUtf8();
    // A time near the present would depend on the clock.
    boolean timed = name.contains("ex") && !name.contains("lex") || name.equals("set");
    List<Bytes> arguments = new ArrayList<>(call);
    for (int at = 2; at < arguments.size(); at++) {
      if (RedisNumbers.whole(arguments.get(at)).isPresent() && random.nextInt(5) == 0) {
        boolean score = name.startsWith("z") && random.nextInt(4) == 0;
        arguments.set(at, one(timed ? ENDS_OF_64_BITS.subList(4, 7) : score ? DOUBLES : INTEGERS));
      }
    }
    return arguments;
  }
}
