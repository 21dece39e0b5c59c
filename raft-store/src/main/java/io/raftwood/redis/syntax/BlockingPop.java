package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.ObjectType;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisSyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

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
  /** The signatures of the blocking pops. */
  public static final List<CommandSignature> POPS =
      List.of(
          new CommandSignature("blpop", -3, true, 1, -2, 1),
          new CommandSignature("brpop", -3, true, 1, -2, 1),
          new CommandSignature("bzpopmin", -3, true, 1, -2, 1),
          new CommandSignature("bzpopmax", -3, true, 1, -2, 1),
          new CommandSignature("blmpop", -5, true, 0, 0, 0, 2),
          new CommandSignature("bzmpop", -5, true, 0, 0, 0, 2));

  /** The signatures of the blocking moves. */
  public static final List<CommandSignature> MOVES =
      List.of(
          new CommandSignature("blmove", 6, true, 1, 2, 1),
          new CommandSignature("brpoplpush", 4, true, 1, 2, 1));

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
   * Reads a call of one of {@link #POPS} or {@link #MOVES}, which has as many arguments as its
   * arity says.
   *
   * @throws RedisSyntaxException when the arguments are invalid
   */
  public static BlockingPop parse(List<Bytes> call) {
    return read(new Arguments(Arguments.lower(call.get(0)), call));
  }

  /** Like {@link #parse}, but for arguments that are positioned after the name. */
  public static BlockingPop read(Arguments arguments) {
    return switch (arguments.name()) {
      case "blpop" -> one(arguments, End.LEFT);
      case "brpop" -> one(arguments, End.RIGHT);
      case "bzpopmin" -> one(arguments, End.MIN);
      case "bzpopmax" -> one(arguments, End.MAX);
      case "blmpop" -> several(arguments, ObjectType.LIST);
      case "bzmpop" -> several(arguments, ObjectType.SORTED_SET);
      case "blmove" -> move(arguments, true);
      case "brpoplpush" -> move(arguments, false);
      default -> throw arguments.syntaxError();
    };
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
