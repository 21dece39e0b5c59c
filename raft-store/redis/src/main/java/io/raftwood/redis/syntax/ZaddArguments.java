package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisWrite.When;
import io.raftwood.redis.SortedSetWrite;
import io.raftwood.redis.SortedSetWrite.AddReply;
import io.raftwood.redis.SortedSetWrite.Scored;
import io.raftwood.redis.SortedSetWrite.Than;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The arguments of {@code ZADD} and {@code ZINCRBY}. Pure functions. */
final class ZaddArguments {
  private static final Set<String> OPTIONS = Set.of("nx", "xx", "gt", "lt", "ch", "incr");

  private ZaddArguments() {}

  /**
   * {@code key [NX | XX] [GT | LT] [CH] [INCR] score member ...}.
   *
   * @param increments whether the command's name says {@code INCR} already
   */
  static RedisCommand read(Arguments arguments, boolean increments) {
    Bytes key = arguments.key();
    Set<String> options = new HashSet<>();
    while (arguments.hasNext() && OPTIONS.contains(Arguments.lower(arguments.peek()))) {
      options.add(arguments.option());
    }
    boolean adds = increments || options.contains("incr");
    if (arguments.left() == 0 || arguments.left() % 2 != 0) {
      throw arguments.syntaxError();
    }
    requireCompatible(options, adds && arguments.left() > 2);
    return new SortedSetWrite.Add(
        key, when(options), than(options), reply(options, adds), members(arguments));
  }

  private static void requireCompatible(Set<String> options, boolean addsToSeveral) {
    if (options.contains("nx") && options.contains("xx")) {
      throw RedisSyntaxException.of("XX and NX options at the same time are not compatible");
    }
    if (options.size() > 1
        && options.stream().filter(Set.of("nx", "gt", "lt")::contains).count() > 1) {
      throw RedisSyntaxException.of(
          "GT, LT, and/or NX options at the same time are not compatible");
    }
    if (addsToSeveral) {
      throw RedisSyntaxException.of("INCR option supports a single increment-element pair");
    }
  }

  private static When when(Set<String> options) {
    if (options.contains("nx")) {
      return When.ABSENT;
    }
    return options.contains("xx") ? When.PRESENT : When.ALWAYS;
  }

  private static Than than(Set<String> options) {
    if (options.contains("gt")) {
      return Than.LESS;
    }
    return options.contains("lt") ? Than.GREATER : Than.ANY;
  }

  private static AddReply reply(Set<String> options, boolean adds) {
    if (adds) {
      return AddReply.SCORE;
    }
    return options.contains("ch") ? AddReply.CHANGED : AddReply.ADDED;
  }

  private static List<Scored> members(Arguments arguments) {
    Arguments.requireElements(arguments.left() / 2);
    List<Scored> members = new ArrayList<>(arguments.left() / 2);
    while (arguments.hasNext()) {
      double score =
          RedisDoubles.number(arguments.any())
              .orElseThrow(() -> new RedisSyntaxException(RedisErrors.NOT_A_NUMBER));
      members.add(new Scored(score, arguments.element()));
    }
    return members;
  }
}
