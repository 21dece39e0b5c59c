package io.raftwood.redis.machine;

import static io.raftwood.level.Feature.NEWER_COMMANDS;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.Feature;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.SortedSetRead;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.stream.StreamReadCommands;
import io.raftwood.redis.machine.string.ConditionalCommands;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.redis.syntax.StreamRead;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Options that commands have gained at a later level. A request with such an option has an entry of
 * its own in the command table. Other requests keep their encoding, and below that level their
 * errors.
 */
final class NewerOptions {
  /** The entry for the requests whose arguments {@code isUsed} accepts, however many they are. */
  private record Option(CommandSpec spec, Predicate<List<Bytes>> isUsed) {}

  private static final Map<String, Option> BY_COMMAND =
      Stream.of(
              option(NEWER_COMMANDS, ConditionalCommands.SET, ConditionalCommands::hasCondition),
              option(NEWER_COMMANDS, StreamReadCommands.XREAD, StreamRead::asksForLastEntry),
              option(
                  NEWER_COMMANDS,
                  CommandSpec.read("hscan", -3, NewerOptions::scanFields),
                  arguments -> withValues(arguments).size() < arguments.size()),
              rankWithScore("zrank", false),
              rankWithScore("zrevrank", true))
          .collect(
              Collectors.toUnmodifiableMap(
                  option -> option.spec().form().name(), Function.identity()));

  private NewerOptions() {}

  private static Option option(Feature feature, CommandSpec spec, Predicate<List<Bytes>> isUsed) {
    return new Option(spec.since(feature.level()), isUsed);
  }

  /** The entry for {@code arguments}, if they have a newer option that {@code level} allows. */
  static Optional<CommandSpec> find(String name, List<Bytes> arguments, int level) {
    Option option = BY_COMMAND.get(name);
    return option != null && option.spec().level() <= level && option.isUsed().test(arguments)
        ? Optional.of(option.spec())
        : Optional.empty();
  }

  /** The form of the command {@code name} with its newer options, if it has any. */
  static Optional<CommandSignature> form(String name) {
    return Optional.ofNullable(BY_COMMAND.get(name)).map(option -> option.spec().form());
  }

  private static Option rankWithScore(String name, boolean backward) {
    return option(
        NEWER_COMMANDS,
        CommandSpec.read(name, -3, (context, arguments) -> rank(context, arguments, backward)),
        arguments -> arguments.size() > 3);
  }

  /** {@code ZRANK key member WITHSCORE}. */
  private static RedisReply rank(CommandContext context, Arguments arguments, boolean backward) {
    Bytes key = arguments.key();
    Bytes member = arguments.element();
    if (arguments.left() > 1) {
      throw arguments.wrongNumber();
    }
    if (!arguments.option().equals("withscore")) {
      throw arguments.syntaxError();
    }
    RedisReply rank = context.execute(new SortedSetRead.Rank(key, backward, member));
    if (!(rank instanceof RedisReply.Number)) {
      return rank.equals(RedisReply.NIL) ? RedisReply.NO_ARRAY : rank;
    }
    RedisReply score = context.execute(new SortedSetRead.Scores(key, false, List.of(member)));
    return new RedisReply.Array(List.of(rank, score));
  }

  /** {@code HSCAN ... NOVALUES}. A field shares its row with its value, so both are read anyway. */
  private static RedisReply scanFields(CommandContext context, Arguments arguments) {
    List<Bytes> all = new ArrayList<>(List.of(Bytes.utf8(arguments.name())));
    all.addAll(arguments.rest());
    RedisReply reply = context.delegate(withValues(all));
    if (!(reply instanceof RedisReply.Array page)) {
      return reply;
    }
    List<RedisReply> pairs = ((RedisReply.Array) page.replies().get(1)).replies();
    List<RedisReply> fields =
        IntStream.range(0, pairs.size() / 2).mapToObj(i -> pairs.get(2 * i)).toList();
    return new RedisReply.Array(List.of(page.replies().get(0), new RedisReply.Array(fields)));
  }

  /** Drops {@code NOVALUES}. Other options come in pairs after the name, the key and the cursor. */
  private static List<Bytes> withValues(List<Bytes> scan) {
    List<Bytes> kept = new ArrayList<>(scan.size());
    for (Bytes argument : scan) {
      boolean isOption = kept.size() >= 3 && kept.size() % 2 == 1;
      if (!isOption || !Arguments.lower(argument).equals("novalues")) {
        kept.add(argument);
      }
    }
    return kept;
  }
}
