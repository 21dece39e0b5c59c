package io.raftwood.redis.machine.string;

import static io.raftwood.redis.CommandFlag.ALLOWED_WHEN_FULL;
import static io.raftwood.redis.CommandFlag.RETURNS_DATA;
import static io.raftwood.redis.CommandFlag.STORES_ARGUMENTS;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.FoundKey;
import io.raftwood.level.Feature;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.FoundNames;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.RedisSyntax;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compare-and-set and compare-and-delete of strings. Their replies confirm a guess at the value, so
 * they count as returning data.
 */
public final class ConditionalCommands {
  public static final List<CommandSpec> ALL =
      Stream.of(
              CommandSpec.write("delex", -2, ConditionalCommands::deleteIf)
                  .with(RETURNS_DATA, ALLOWED_WHEN_FULL),
              CommandSpec.write("delifeq", 3, ConditionalCommands::deleteIfEqual)
                  .with(RETURNS_DATA, ALLOWED_WHEN_FULL),
              CommandSpec.read("digest", 2, ConditionalCommands::digest))
          .map(spec -> spec.since(Feature.NEWER_COMMANDS.level()))
          .toList();

  /** {@code SET} if it {@link #hasCondition}. */
  public static final CommandSpec SET =
      CommandSpec.write("set", -3, ConditionalCommands::set).with(RETURNS_DATA, STORES_ARGUMENTS);

  private static final Set<String> CONDITIONS = Set.of("ifeq", "ifne", "ifdeq", "ifdne");
  private static final Set<String> EXPIRIES = Set.of("ex", "px", "exat", "pxat");
  private static final int DIGEST_LENGTH = 16;
  private static final RedisReply KEPT = new RedisReply.Number(0);

  /** One of {@link #CONDITIONS}, with a value or a digest. */
  private record Condition(String option, Bytes operand) {
    /** A key that does not exist differs from everything. */
    boolean holds(CommandContext context, Optional<Bytes> value) {
      return value.filter(found -> matches(context, found)).isPresent() == option.endsWith("eq");
    }

    private boolean matches(CommandContext context, Bytes value) {
      if (!option.startsWith("ifd")) {
        return value.equals(operand);
      }
      if (operand.length() != DIGEST_LENGTH) {
        throw RedisSyntaxException.of("must be exactly 16 hexadecimal characters");
      }
      return digestOf(context, value).equals(Arguments.lower(operand));
    }
  }

  private ConditionalCommands() {}

  /** Whether the {@code arguments} of a {@code SET}, the name first, have a condition. */
  public static boolean hasCondition(List<Bytes> arguments) {
    int at = 3;
    while (at < arguments.size() - 1) {
      String option = Arguments.lower(arguments.get(at));
      if (CONDITIONS.contains(option)) {
        return true;
      }
      at += EXPIRIES.contains(option) ? 2 : 1;
    }
    return false;
  }

  private static RedisReply set(CommandContext context, Arguments arguments) {
    List<Bytes> plain =
        new ArrayList<>(List.of(Bytes.utf8("set"), arguments.any(), arguments.any()));
    Optional<Condition> condition = takeCondition(arguments, plain);
    RedisWrite.Set set = (RedisWrite.Set) RedisSyntax.read(plain).orElseThrow();
    Optional<Bytes> old = value(context, set.key());
    if (condition.orElseThrow(arguments::syntaxError).holds(context, old)) {
      return context.execute(set);
    }
    return set.repliesWithValue() && old.isPresent()
        ? new RedisReply.Bulk(old.get())
        : RedisReply.NIL;
  }

  /** Reads the options of {@code SET}, and adds all but the condition to {@code others}. */
  private static Optional<Condition> takeCondition(Arguments arguments, List<Bytes> others) {
    Optional<Condition> condition = Optional.empty();
    Set<String> exclusive = new HashSet<>();
    while (arguments.hasNext()) {
      Bytes argument = arguments.any();
      String option = Arguments.lower(argument);
      if (CONDITIONS.contains(option)) {
        exclusive.add(option);
        condition = Optional.of(new Condition(option, arguments.any()));
      } else if (option.equals("nx") || option.equals("xx")) {
        exclusive.add(option);
      } else {
        others.addAll(
            EXPIRIES.contains(option) ? List.of(argument, arguments.any()) : List.of(argument));
      }
    }
    if (exclusive.size() > 1) {
      throw arguments.syntaxError();
    }
    return condition;
  }

  private static RedisReply deleteIf(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    if (!arguments.hasNext()) {
      return delete(context, key);
    }
    if (arguments.left() != 2) {
      throw arguments.wrongNumber();
    }
    FoundNames.Name found = context.found().find(key);
    if (!found.exists()) {
      return KEPT;
    }
    if (found.key().isEmpty()) {
      return RedisReply.Error.of("Key should be of string type if conditions are specified");
    }
    Condition condition = new Condition(arguments.option(), arguments.any());
    if (!CONDITIONS.contains(condition.option())) {
      return RedisReply.Error.of("Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");
    }
    return condition.holds(context, found.key().map(FoundKey::value)) ? delete(context, key) : KEPT;
  }

  private static RedisReply deleteIfEqual(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    return value(context, key).equals(Optional.of(arguments.any())) ? delete(context, key) : KEPT;
  }

  private static RedisReply delete(CommandContext context, Bytes key) {
    return context.execute(new RedisWrite.Delete(List.of(key), false));
  }

  private static RedisReply digest(CommandContext context, Arguments arguments) {
    return value(context, arguments.key())
        .<RedisReply>map(value -> new RedisReply.Bulk(Bytes.utf8(digestOf(context, value))))
        .orElse(RedisReply.NIL);
  }

  private static Optional<Bytes> value(CommandContext context, Bytes key) {
    return context.found().key(key).map(FoundKey::value);
  }

  private static String digestOf(CommandContext context, Bytes value) {
    context.account().steps(value.length() / Long.BYTES);
    return HexFormat.of().toHexDigits(Xxh3.hash(value));
  }
}
