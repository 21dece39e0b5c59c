package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisWrite.ExpireWhen;
import java.util.HashSet;
import java.util.Set;

/** The parser of the options of {@code EXPIRE} and its variants. Pure functions. */
final class ExpireOptions {
  private static final Set<String> KNOWN = Set.of("nx", "xx", "gt", "lt");

  private ExpireOptions() {}

  /** {@code [NX | XX | GT | LT | XX GT | XX LT]}. */
  static ExpireWhen read(Arguments arguments) {
    Set<String> given = new HashSet<>();
    while (arguments.hasNext()) {
      Bytes option = arguments.any();
      if (!KNOWN.contains(Arguments.lower(option))) {
        throw RedisSyntaxException.of("Unsupported option " + Arguments.shown(option));
      }
      given.add(Arguments.lower(option));
    }
    if (given.contains("nx") && given.size() > 1) {
      throw RedisSyntaxException.of(
          "NX and XX, GT or LT options at the same time are not compatible");
    }
    if (given.contains("gt") && given.contains("lt")) {
      throw RedisSyntaxException.of("GT and LT options at the same time are not compatible");
    }
    return when(given);
  }

  private static ExpireWhen when(Set<String> given) {
    if (given.contains("nx")) {
      return ExpireWhen.NONE;
    }
    if (given.contains("gt")) {
      return ExpireWhen.LATER;
    }
    if (given.contains("lt")) {
      return given.contains("xx") ? ExpireWhen.SOME_SOONER : ExpireWhen.SOONER;
    }
    return given.contains("xx") ? ExpireWhen.SOME : ExpireWhen.ALWAYS;
  }
}
