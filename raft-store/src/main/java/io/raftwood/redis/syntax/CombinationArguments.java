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

/** The sets that a call of {@code ZUNION} and its like names, and its options. For one call. */
final class CombinationArguments {
  private final Arguments words;
  private final Kind kind;
  private final List<Bytes> keys;
  private List<Double> weights = List.of();
  private Sum sum = Sum.SUM;
  private boolean withScores;

  private CombinationArguments(Arguments words, Kind kind) {
    this.words = words;
    this.kind = kind;
    this.keys = keys(words);
  }

  /** {@code number key ... [options]}, as a question. */
  static RedisCommand combine(Arguments words, Kind kind) {
    CombinationArguments options = new CombinationArguments(words, kind);
    while (words.hasNext()) {
      String option = words.option();
      if (option.equals("withscores")) {
        options.withScores = true;
      } else {
        options.take(option);
      }
    }
    return new SortedSetRead.Combine(options.combination(), options.withScores);
  }

  /** {@code destination number key ... [options]}. */
  static RedisCommand store(Arguments words, Kind kind) {
    Bytes to = words.key();
    CombinationArguments options = new CombinationArguments(words, kind);
    while (words.hasNext()) {
      options.take(words.option());
    }
    return new SortedSetWrite.StoreCombination(to, options.combination());
  }

  /** {@code number key ... [LIMIT limit]}. */
  static RedisCommand countCommon(Arguments words) {
    List<Bytes> keys = keys(words);
    return new SortedSetRead.CountCommon(keys, ElementCommands.limit(words));
  }

  private static List<Bytes> keys(Arguments words) {
    long count = words.number();
    if (count < 1) {
      throw RedisSyntaxException.of(
          "at least 1 input key is needed for '" + words.name() + "' command");
    }
    if (count > words.left()) {
      throw words.syntaxError();
    }
    return words.keys((int) count);
  }

  private void take(String option) {
    if (kind != Kind.DIFFERENCE && option.equals("weights") && words.left() >= keys.size()) {
      weights = weights();
    } else if (kind != Kind.DIFFERENCE && option.equals("aggregate") && words.hasNext()) {
      sum = sum(words.option());
    } else {
      throw words.syntaxError();
    }
  }

  private List<Double> weights() {
    List<Double> given = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      given.add(
          RedisDoubles.number(words.any())
              .orElseThrow(() -> RedisSyntaxException.of("weight value is not a float")));
    }
    return given;
  }

  private Sum sum(String name) {
    return switch (name) {
      case "sum" -> Sum.SUM;
      case "min" -> Sum.LEAST;
      case "max" -> Sum.GREATEST;
      default -> throw words.syntaxError();
    };
  }

  private Combination combination() {
    return new Combination(kind, keys, weights, sum);
  }
}
