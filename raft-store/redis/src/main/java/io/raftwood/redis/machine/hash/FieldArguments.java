package io.raftwood.redis.machine.hash;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisWrite.ExpireWhen;
import io.raftwood.redis.RedisWrite.When;
import io.raftwood.redis.syntax.Arguments;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The options and the {@code FIELDS} of one command, which may come in any order. The errors are
 * those of Redis, whose commands word the same mistake differently.
 */
final class FieldArguments {
  /** The latest expiry that Redis accepts for a field, in the year 4199. */
  private static final long EXPIRY_MAX = (1L << 46) - 1;

  private static final Set<String> TIMES = Set.of("ex", "px", "exat", "pxat");
  private static final Map<String, ExpireWhen> CONDITIONS =
      Map.of(
          "nx",
          ExpireWhen.NONE,
          "xx",
          ExpireWhen.SOME,
          "gt",
          ExpireWhen.LATER,
          "lt",
          ExpireWhen.SOONER);

  private final Arguments arguments;
  private final long clockMillis;
  private final List<Bytes> fields = new ArrayList<>();
  private final List<Bytes> values = new ArrayList<>();
  private Optional<Expiry> expiry = Optional.empty();
  private ExpireWhen condition = ExpireWhen.ALWAYS;
  private When existence = When.ALWAYS;

  private FieldArguments(Arguments arguments, long clockMillis) {
    this.arguments = arguments;
    this.clockMillis = clockMillis;
  }

  /** {@code FIELDS count field ...}, for a command without options. */
  static List<Bytes> onlyFields(Arguments arguments) {
    require(
        arguments.option().equals("fields"),
        "Mandatory argument FIELDS is missing or not at the right position");
    long count = RedisNumbers.whole(arguments.any()).orElse(0);
    require(count > 0, "Number of fields must be a positive integer");
    require(
        count == arguments.left(), "The `numfields` parameter must match the number of arguments");
    return arguments.elements();
  }

  /**
   * {@code time [NX | XX | GT | LT] FIELDS ...}, with a time like that of the option {@code unit}.
   */
  static FieldArguments ofExpire(Arguments arguments, long clockMillis, String unit) {
    FieldArguments parsed = new FieldArguments(arguments, clockMillis);
    parsed.expiry = Optional.of(parsed.time(unit));
    Set<ExpireWhen> given = new HashSet<>();
    while (arguments.hasNext()) {
      Bytes argument = arguments.any();
      if (CONDITIONS.containsKey(Arguments.lower(argument))) {
        parsed.condition = CONDITIONS.get(Arguments.lower(argument));
        given.add(parsed.condition);
      } else {
        parsed.requireKeyword(argument);
        require(arguments.left() >= 2, "FIELDS requires at least numfields and one field argument");
        parsed.readFields(false, "Parameter `numFields` should be greater than 0");
      }
    }
    parsed.requireFields();
    require(given.size() <= 1, "Multiple condition flags specified");
    return parsed;
  }

  /** {@code [EX | PX | EXAT | PXAT time | PERSIST] FIELDS count field ...}. */
  static FieldArguments ofGet(Arguments arguments, long clockMillis) {
    return new FieldArguments(arguments, clockMillis).readOptions(false, "PERSIST", Expiry.NEVER);
  }

  /** {@code [FNX | FXX] [EX | PX | EXAT | PXAT time | KEEPTTL] FIELDS count field value ...}. */
  static FieldArguments ofSet(Arguments arguments, long clockMillis) {
    return new FieldArguments(arguments, clockMillis).readOptions(true, "KEEPTTL", Expiry.KEPT);
  }

  private FieldArguments readOptions(boolean sets, String untimedOption, Expiry untimed) {
    while (arguments.hasNext()) {
      Bytes argument = arguments.any();
      String option = Arguments.lower(argument);
      if (TIMES.contains(option) || option.equalsIgnoreCase(untimedOption)) {
        require(
            expiry.isEmpty(),
            "Only one of EX, PX, EXAT, PXAT or " + untimedOption + " arguments can be specified");
        expiry = Optional.of(TIMES.contains(option) ? time(option) : untimed);
      } else if (sets && (option.equals("fnx") || option.equals("fxx"))) {
        require(existence == When.ALWAYS, "Only one of FXX or FNX arguments can be specified");
        existence = option.equals("fnx") ? When.ABSENT : When.PRESENT;
      } else {
        requireKeyword(argument);
        readFields(sets, "invalid number of fields");
      }
    }
    requireFields();
    return this;
  }

  private Expiry time(String unit) {
    require(arguments.hasNext(), "missing expire time");
    long given = arguments.number();
    require(given >= 0, "invalid expire time, must be >= 0");
    long factor = unit.startsWith("e") ? 1000 : 1;
    long base = unit.endsWith("at") ? 0 : clockMillis;
    if (given > (EXPIRY_MAX - base) / factor) {
      throw RedisSyntaxException.of("invalid expire time in '" + arguments.name() + "' command");
    }
    return new Expiry(Expiry.Rule.AT, base + given * factor);
  }

  private void requireKeyword(Bytes argument) {
    if (!Arguments.lower(argument).equals("fields")) {
      throw RedisSyntaxException.of("unknown argument: " + Arguments.shown(argument));
    }
    require(fields.isEmpty(), "FIELDS keyword specified multiple times");
  }

  private void readFields(boolean withValues, String badCount) {
    if (!arguments.hasNext()) {
      throw arguments.wrongNumber();
    }
    long count = RedisNumbers.whole(arguments.any()).orElse(0);
    require(count > 0 && count <= Integer.MAX_VALUE, badCount);
    require(count * (withValues ? 2 : 1) <= arguments.left(), "wrong number of arguments");
    Arguments.requireElements((int) count);
    while (fields.size() < count) {
      fields.add(arguments.element());
      if (withValues) {
        values.add(arguments.value());
      }
    }
  }

  private void requireFields() {
    require(!fields.isEmpty(), "missing FIELDS argument");
  }

  private static void require(boolean valid, String problem) {
    if (!valid) {
      throw RedisSyntaxException.of(problem);
    }
  }

  List<Bytes> fields() {
    return fields;
  }

  List<Bytes> values() {
    return values;
  }

  Optional<Expiry> expiry() {
    return expiry;
  }

  /** What the expiry of a field must be like. */
  ExpireWhen condition() {
    return condition;
  }

  /** Whether all fields must exist, or none. */
  When existence() {
    return existence;
  }
}
