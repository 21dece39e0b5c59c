package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisSyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * The arguments of a blocking command on lists or sorted sets.
 *
 * @param sources the keys that it may take from, in the order of preference
 * @param end where it takes
 * @param count how many, if the command is one of those that reply with several
 * @param target where the element is moved to
 * @param timeoutMillis 0 = never
 */
public record BlockingPop(
    List<Bytes> sources, End end, OptionalLong count, Optional<Target> target, long timeoutMillis) {
  /** A blocking command, and how its arguments are read. */
  public record Syntax(
      CommandSignature form, boolean moves, Function<Arguments, BlockingPop> reader) {}

  /** The command table has an entry for each. */
  public static final List<Syntax> ALL =
      List.of(
          ofOne("blpop", End.LEFT),
          ofOne("brpop", End.RIGHT),
          ofOne("bzpopmin", End.MIN),
          ofOne("bzpopmax", End.MAX),
          ofSeveral("blmpop", ObjectType.LIST),
          ofSeveral("bzmpop", ObjectType.SORTED_SET),
          ofMove("blmove", 6, true),
          ofMove("brpoplpush", 4, false));

  /** An end of a list or a sorted set. Ordinals are part of the format of receipts. */
  public enum End {
    /** The head of a list. */
    LEFT,
    /** The tail of a list. */
    RIGHT,
    /** The lowest score. */
    MIN,
    /** The highest score. */
    MAX;

    /** The type that has this end. */
    public ObjectType type() {
      return this == LEFT || this == RIGHT ? ObjectType.LIST : ObjectType.SORTED_SET;
    }
  }

  /** The end of the list that gets the element. */
  public record Target(Bytes key, End end) {}

  /**
   * Reads a call of one of {@link #ALL}, which has as many arguments as its arity says.
   *
   * @throws RedisSyntaxException when the arguments are invalid
   */
  public static BlockingPop parse(List<Bytes> call) {
    return read(new Arguments(Arguments.lower(call.get(0)), call));
  }

  /** Like {@link #parse}, but for arguments that are positioned after the name. */
  public static BlockingPop read(Arguments arguments) {
    for (Syntax syntax : ALL) {
      if (syntax.form().name().equals(arguments.name())) {
        return syntax.reader().apply(arguments);
      }
    }
    throw arguments.syntaxError();
  }

  private static Syntax ofOne(String name, End end) {
    return new Syntax(new CommandSignature(name, -3, true, 1, -2, 1), false, in -> one(in, end));
  }

  private static Syntax ofSeveral(String name, ObjectType type) {
    return new Syntax(
        new CommandSignature(name, -5, true, 0, 0, 0, 2), false, in -> several(in, type));
  }

  private static Syntax ofMove(String name, int arity, boolean namesEnds) {
    return new Syntax(
        new CommandSignature(name, arity, true, 1, 2, 1), true, in -> move(in, namesEnds));
  }

  public List<Bytes> keys() {
    return target.map(to -> List.of(sources.get(0), to.key())).orElse(sources);
  }

  private static BlockingPop one(Arguments arguments, End end) {
    List<Bytes> keys = arguments.keys(arguments.left() - 1);
    return new BlockingPop(
        keys, end, OptionalLong.empty(), Optional.empty(), millis(arguments.any()));
  }

  /** {@code timeout number key ... end [COUNT count]}. */
  private static BlockingPop several(Arguments arguments, ObjectType type) {
    Bytes timeout = arguments.any();
    long number = SortedSetCommands.fromOne(arguments.any(), "numkeys");
    if (number >= arguments.left()) {
      throw arguments.syntaxError();
    }
    List<Bytes> keys = arguments.keys((int) number);
    End end = end(arguments, type);
    long count = 1;
    if (arguments.left() > 1 && arguments.option().equals("count")) {
      count = SortedSetCommands.fromOne(arguments.any(), "count");
    }
    if (arguments.hasNext()) {
      throw arguments.syntaxError();
    }
    return new BlockingPop(keys, end, OptionalLong.of(count), Optional.empty(), millis(timeout));
  }

  private static BlockingPop move(Arguments arguments, boolean namesEnds) {
    Bytes from = arguments.key();
    Bytes to = arguments.key();
    End end = namesEnds ? end(arguments, ObjectType.LIST) : End.RIGHT;
    Target target = new Target(to, namesEnds ? end(arguments, ObjectType.LIST) : End.LEFT);
    return new BlockingPop(
        List.of(from), end, OptionalLong.empty(), Optional.of(target), millis(arguments.any()));
  }

  private static End end(Arguments arguments, ObjectType type) {
    String option = arguments.option();
    for (End end : End.values()) {
      if (end.type() == type && end.name().equalsIgnoreCase(option)) {
        return end;
      }
    }
    throw arguments.syntaxError();
  }

  /** Rounds up: the shortest timeout must not become 0, which is for ever. */
  private static long millis(Bytes seconds) {
    double millis =
        1000
            * RedisDoubles.number(seconds)
                .orElseThrow(
                    () -> RedisSyntaxException.of("timeout is not a float or out of range"));
    if (millis <= -1 || millis >= Long.MAX_VALUE) {
      throw RedisSyntaxException.of("timeout is " + (millis < 0 ? "negative" : "out of range"));
    }
    return (long) Math.ceil(millis);
  }
}
