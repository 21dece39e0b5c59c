package io.raftwood.redis.machine.geo;

import static io.raftwood.redis.CommandFlag.FILLS_QUEUE;
import static io.raftwood.redis.CommandFlag.OPTIONAL_DESTINATION;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite.When;
import io.raftwood.redis.SortedSetWrite;
import io.raftwood.redis.SortedSetWrite.AddReply;
import io.raftwood.redis.SortedSetWrite.Scored;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Commands on sorted sets whose scores are positions. */
public final class GeoCommands {
  public static final List<CommandSpec> ALL =
      List.of(
          CommandSpec.write("geoadd", -5, GeoCommands::add).with(FILLS_QUEUE),
          CommandSpec.read("geopos", -2, GeoCommands::positions),
          CommandSpec.read("geohash", -2, GeoCommands::hashes),
          CommandSpec.read("geodist", -4, GeoCommands::distance),
          CommandSpec.read(
              "geosearch",
              -7,
              (context, arguments) -> search(context, arguments, Optional.empty())),
          CommandSpec.of(
                  new CommandSignature("geosearchstore", -8, true, 1, 2, 1),
                  (context, arguments) -> search(context, arguments, Optional.of(arguments.key())))
              .with(FILLS_QUEUE),
          storingRadius("georadius", 6, false),
          storingRadius("georadiusbymember", 5, true),
          CommandSpec.read("georadius_ro", -6, radius(false, false)),
          CommandSpec.read("georadiusbymember_ro", -5, radius(true, false)));

  private static final Set<String> ADD_OPTIONS = Set.of("nx", "xx", "ch");

  private GeoCommands() {}

  private static CommandSpec storingRadius(String name, int firstOption, boolean byMember) {
    return CommandSpec.write(name, -firstOption, radius(byMember, true))
        .with(OPTIONAL_DESTINATION, FILLS_QUEUE)
        .withKeys(arguments -> radiusKeys(arguments, firstOption));
  }

  /** The source, and the destination if there is one: the last that is named. */
  private static List<Bytes> radiusKeys(List<Bytes> arguments, int firstOption) {
    Bytes source = Arguments.key(arguments.get(1));
    List<Bytes> keys = List.of(source);
    for (int at = firstOption; at < arguments.size() - 1; at++) {
      if (GeoQuery.isStore(Arguments.lower(arguments.get(at)))) {
        keys = List.of(source, Arguments.key(arguments.get(++at)));
      }
    }
    return keys;
  }

  private static CommandSpec.Implementation radius(boolean byMember, boolean mayStore) {
    return (context, arguments) ->
        new GeoSearch(context, GeoQuery.ofRadius(context, arguments, byMember, mayStore)).run();
  }

  private static RedisReply search(
      CommandContext context, Arguments arguments, Optional<Bytes> destination) {
    return new GeoSearch(context, GeoQuery.ofSearch(context, arguments, destination)).run();
  }

  /** {@code key [NX | XX] [CH] longitude latitude member ...}. */
  private static RedisReply add(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    Set<String> options = new HashSet<>();
    while (arguments.hasNext() && ADD_OPTIONS.contains(Arguments.lower(arguments.peek()))) {
      options.add(arguments.option());
    }
    if (!arguments.hasNext()
        || arguments.left() % 3 != 0
        || options.containsAll(Set.of("nx", "xx"))) {
      throw arguments.syntaxError();
    }
    Arguments.requireElements(arguments.left() / 3);
    List<Scored> members = new ArrayList<>();
    while (arguments.hasNext()) {
      members.add(
          new Scored(GeoPoint.parse(arguments, context.account()).score(), arguments.element()));
    }
    When when =
        options.contains("nx") ? When.ABSENT : options.contains("xx") ? When.PRESENT : When.ALWAYS;
    AddReply reply = options.contains("ch") ? AddReply.CHANGED : AddReply.ADDED;
    return context.execute(
        new SortedSetWrite.Add(key, when, SortedSetWrite.Than.ANY, reply, members));
  }

  private static RedisReply positions(CommandContext context, Arguments arguments) {
    WorkLimit limit = WorkLimit.whole(context.found().context());
    return eachMember(context, arguments, point -> point.reply(limit), RedisReply.NO_ARRAY);
  }

  private static RedisReply hashes(CommandContext context, Arguments arguments) {
    return eachMember(
        context,
        arguments,
        point -> new RedisReply.Bulk(Bytes.utf8(point.geohash())),
        RedisReply.NIL);
  }

  private static RedisReply eachMember(
      CommandContext context,
      Arguments arguments,
      Function<GeoPoint, RedisReply> reply,
      RedisReply absent) {
    Optional<FoundObject> set = context.found().object(arguments.key(), ObjectType.SORTED_SET);
    List<RedisReply> replies = new ArrayList<>();
    for (Bytes member : arguments.elements()) {
      context.account().steps(2 * GeoPoint.STEPS);
      replies.add(position(set, member).map(reply).orElse(absent));
    }
    return new RedisReply.Array(replies);
  }

  /** {@code key member member [unit]}. */
  private static RedisReply distance(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    Bytes from = arguments.element();
    Bytes to = arguments.element();
    if (arguments.left() > 1) {
      throw arguments.syntaxError();
    }
    double unitMeters = arguments.hasNext() ? GeoShape.parseUnit(arguments) : 1;
    Optional<FoundObject> set = context.found().object(key, ObjectType.SORTED_SET);
    context.account().steps(2 * GeoPoint.STEPS);
    return position(set, from)
        .flatMap(start -> position(set, to).map(start::metersTo))
        .<RedisReply>map(meters -> new RedisReply.Bulk(distanceText(meters / unitMeters)))
        .orElse(RedisReply.NIL);
  }

  static Optional<GeoPoint> position(Optional<FoundObject> set, Bytes member) {
    return set.flatMap(found -> found.get(member)).map(ScoreValue::score).map(GeoPoint::ofScore);
  }

  static Bytes distanceText(double distance) {
    return Bytes.utf8(GeoPoint.fixed(distance, 4));
  }
}
