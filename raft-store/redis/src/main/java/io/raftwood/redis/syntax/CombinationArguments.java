package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.Combination;
import io.raftwood.redis.Combination.Kind;
import io.raftwood.redis.Combination.Sum;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.SortedSetRead;
import io.raftwood.redis.SortedSetWrite;
import java.util.ArrayList;
import java.util.List;

/** The parser of the keys and options of {@code ZUNION} and related commands. For one call. */
final class CombinationArguments {
  private final Arguments arguments;
  private final Kind kind;
  private final List<Bytes> keys;
  private List<Double> weights = List.of();
  private Sum sum = Sum.SUM;
  private boolean withScores;

  private CombinationArguments(Arguments arguments, Kind kind) {
    this.arguments = arguments;
    this.kind = kind;
    this.keys = keys(arguments);
  }

  /** {@code number key ... [options]}, as a read. */
  static RedisCommand combine(Arguments arguments, Kind kind) {
    CombinationArguments options = new CombinationArguments(arguments, kind);
    while (arguments.hasNext()) {
      String option = arguments.option();
      if (option.equals("withscores")) {
        options.withScores = true;
      } else {
        options.take(option);
      }
    }
    return new SortedSetRead.Combine(options.combination(), options.withScores);
  }

  /** {@code destination number key ... [options]}. */
  static RedisCommand store(Arguments arguments, Kind kind) {
    Bytes to = arguments.key();
    CombinationArguments options = new CombinationArguments(arguments, kind);
    while (arguments.hasNext()) {
      options.take(arguments.option());
    }
    return new SortedSetWrite.StoreCombination(to, options.combination());
  }

  /** {@code number key ... [LIMIT limit]}. */
  static RedisCommand countCommon(Arguments arguments) {
    List<Bytes> keys = keys(arguments);
    return new SortedSetRead.CountCommon(keys, ElementCommands.limit(arguments));
  }

  private static List<Bytes> keys(Arguments arguments) {
    long count = arguments.number();
    if (count < 1) {
      throw RedisSyntaxException.of(
          "at least 1 input key is needed for '" + arguments.name() + "' command");
    }
    if (count > arguments.left()) {
      throw arguments.syntaxError();
    }
    return arguments.keys((int) count);
  }

  private void take(String option) {
    if (kind != Kind.DIFFERENCE && option.equals("weights") && arguments.left() >= keys.size()) {
      weights = weights();
    } else if (kind != Kind.DIFFERENCE && option.equals("aggregate") && arguments.hasNext()) {
      sum = sum(arguments.option());
    } else {
      throw arguments.syntaxError();
    }
  }

  private List<Double> weights() {
    List<Double> given = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      given.add(
          RedisDoubles.number(arguments.any())
              .orElseThrow(() -> RedisSyntaxException.of("weight value is not a float")));
    }
    return given;
  }

  private Sum sum(String name) {
    return switch (name) {
      case "sum" -> Sum.SUM;
      case "min" -> Sum.LEAST;
      case "max" -> Sum.GREATEST;
      default -> throw arguments.syntaxError();
    };
  }

  private Combination combination() {
    return new Combination(kind, keys, weights, sum);
  }
}
