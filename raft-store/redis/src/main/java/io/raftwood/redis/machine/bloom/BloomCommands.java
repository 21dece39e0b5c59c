package io.raftwood.redis.machine.bloom;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.BloomHeader;
import io.raftwood.kv.redis.BloomHeader.Layer;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.level.Feature;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisReply.Shape;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.Replay;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** {@code BF.*}. Redis' own filters cannot be imported, so nor can its changes to them. */
public final class BloomCommands {
  public static final List<CommandSpec> ALL =
      Stream.of(
              CommandSpec.write("bf.reserve", -4, BloomCommands::reserve),
              CommandSpec.write(
                  "bf.add", 3, (context, arguments) -> add(context, arguments).get(0)),
              CommandSpec.write(
                      "bf.madd",
                      -3,
                      (context, arguments) -> new RedisReply.Array(add(context, arguments)))
                  .with(CommandFlag.NUMBER_PER_ARGUMENT),
              CommandSpec.write("bf.insert", -4, BloomCommands::insert)
                  .with(CommandFlag.NUMBER_PER_ARGUMENT),
              CommandSpec.read(
                  "bf.exists", 3, (context, arguments) -> exist(context, arguments).get(0)),
              CommandSpec.read(
                  "bf.mexists",
                  -3,
                  (context, arguments) -> new RedisReply.Array(exist(context, arguments))),
              CommandSpec.read("bf.card", 2, BloomCommands::cardinality),
              CommandSpec.read("bf.info", -2, BloomCommands::info),
              CommandSpec.read("bf.scandump", 3, (context, arguments) -> unsupported()),
              CommandSpec.write("bf.loadchunk", 4, (context, arguments) -> unsupported()))
          .map(spec -> spec.since(Feature.BLOOM_FILTERS.level()).replayed(Replay.NEVER))
          .toList();

  private static final RedisReply YES =
      new RedisReply.Resp3(RedisReply.Resp3.Type.BOOLEAN, Bytes.of('t'));
  private static final RedisReply NO =
      new RedisReply.Resp3(RedisReply.Resp3.Type.BOOLEAN, Bytes.of('f'));
  private static final RedisReply.Error NOT_FOUND = RedisReply.Error.of("not found");
  private static final RedisReply.Error FULL = RedisReply.Error.of("non scaling filter is full");

  private BloomCommands() {}

  /** The options of a new filter, with the defaults of Redis. */
  private static final class Options {
    double errorRate = 0.01;
    long capacity = 100;
    OptionalLong expansion = OptionalLong.empty();
    boolean scales = true;
    boolean creates = true;

    void take(String option, Arguments arguments) {
      switch (option) {
        case "error" -> errorRate = RedisDoubles.number(arguments.any()).orElse(Double.NaN);
        case "capacity" -> capacity = arguments.number();
        case "expansion" -> expansion = OptionalLong.of(arguments.number());
        case "nonscaling" -> scales = false;
        case "nocreate" -> creates = false;
        default -> throw arguments.syntaxError();
      }
    }

    BloomHeader header() {
      long factor = expansion.orElse(scales ? 2 : 0);
      require(
          errorRate >= BloomHeader.ERROR_RATE_MIN && errorRate < 1,
          "error rate must be from 1e-50 to below 1");
      require(
          capacity >= 1 && capacity <= BloomHeader.CAPACITY_MAX,
          "capacity must be in the range [1, " + BloomHeader.CAPACITY_MAX + "]");
      require(
          factor >= 0 && factor <= BloomHeader.EXPANSION_MAX,
          "expansion must be in the range [0, " + BloomHeader.EXPANSION_MAX + "]");
      require(scales || factor == 0, "nonscaling filters cannot expand");
      return new BloomHeader(errorRate, capacity, (int) factor, 0, 1, 0);
    }

    private static void require(boolean holds, String otherwise) {
      if (!holds) {
        throw RedisSyntaxException.of(otherwise);
      }
    }
  }

  private static RedisReply reserve(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    Options options = new Options();
    options.take("error", arguments);
    options.take("capacity", arguments);
    while (arguments.hasNext()) {
      String option = arguments.option();
      if (!option.equals("expansion") && !option.equals("nonscaling")) {
        throw arguments.syntaxError();
      }
      options.take(option, arguments);
    }
    BloomHeader header = options.header();
    StoredObject object = context.stored().object(key, ObjectType.BLOOM);
    if (object.found().isPresent()) {
      return RedisReply.Error.of("item exists");
    }
    BloomFilter.empty(header, context.account()).writeTo(object, EventName.BF_RESERVE);
    return RedisReply.OK;
  }

  private static RedisReply insert(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    Options options = new Options();
    for (String option = arguments.option(); !option.equals("items"); option = arguments.option()) {
      options.take(option, arguments);
    }
    if (!arguments.hasNext()) {
      throw arguments.wrongNumber();
    }
    return new RedisReply.Array(add(context, key, options, items(arguments)));
  }

  private static List<RedisReply> add(CommandContext context, Arguments arguments) {
    return add(context, arguments.key(), new Options(), items(arguments));
  }

  private static List<RedisReply> add(
      CommandContext context, Bytes key, Options options, List<Bytes> items) {
    BloomHeader header = options.header();
    StoredObject object = context.stored().object(key, ObjectType.BLOOM);
    if (object.found().isEmpty() && !options.creates) {
      throw new RefusedException(NOT_FOUND);
    }
    BloomFilter filter =
        object
            .found()
            .map(found -> BloomFilter.of(found, context.account()))
            .orElseGet(() -> BloomFilter.empty(header, context.account()));
    WorkLimit limit =
        context
            .stored()
            .workLimit()
            .refusing(
                RedisReply.Error.of(
                    "too many items for one command, nothing was added: send fewer"));
    List<RedisReply> replies = new ArrayList<>();
    for (Bytes item : items) {
      BloomFilter.Outcome outcome = filter.add(item, limit);
      if (outcome == BloomFilter.Outcome.FULL) {
        // As in Redis. An error for each further item could exceed the size of a result.
        replies.add(FULL);
        break;
      }
      replies.add(outcome == BloomFilter.Outcome.ADDED ? YES : NO);
    }
    filter.writeTo(object, EventName.BF_ADD);
    return replies;
  }

  private static List<Bytes> items(Arguments arguments) {
    Arguments.requireElements(arguments.left());
    return arguments.rest();
  }

  private static List<RedisReply> exist(CommandContext context, Arguments arguments) {
    Optional<BloomFilter> filter =
        find(context, arguments).map(found -> BloomFilter.of(found, context.account()));
    return items(arguments).stream()
        .map(item -> filter.isPresent() && filter.get().contains(item) ? YES : NO)
        .toList();
  }

  private static Optional<FoundObject> find(CommandContext context, Arguments arguments) {
    return context.found().object(arguments.key(), ObjectType.BLOOM);
  }

  private static RedisReply cardinality(CommandContext context, Arguments arguments) {
    return new RedisReply.Number(
        find(context, arguments)
            .map(found -> BloomHeader.decode(found.detail()).items())
            .orElse(0L));
  }

  private static RedisReply info(CommandContext context, Arguments arguments) {
    FoundObject found = find(context, arguments).orElseThrow(() -> new RefusedException(NOT_FOUND));
    BloomHeader header = BloomHeader.decode(found.detail());
    List<Layer> layers = header.layers();
    context.account().steps((long) BloomFilter.STEPS_PER_LAYER * layers.size());
    Layer last = layers.getLast();
    List<RedisReply> all =
        List.of(
            new RedisReply.Status("Capacity"),
            new RedisReply.Number(last.itemsEnd()),
            new RedisReply.Status("Size"),
            new RedisReply.Number(found.size() * BloomHeader.BLOCK_BYTES),
            new RedisReply.Status("Number of filters"),
            new RedisReply.Number(layers.size()),
            new RedisReply.Status("Number of items inserted"),
            new RedisReply.Number(header.items()),
            new RedisReply.Status("Expansion rate"),
            header.expansion() == 0 ? RedisReply.NIL : new RedisReply.Number(header.expansion()));
    if (!arguments.hasNext()) {
      return new RedisReply.Shaped(Shape.MAP, all);
    }
    int at =
        2
            * List.of("capacity", "size", "filters", "items", "expansion")
                .indexOf(arguments.option());
    if (at < 0 || arguments.hasNext()) {
      throw arguments.syntaxError();
    }
    return RedisReply.byProtocol(
        new RedisReply.Array(List.of(all.get(at + 1))),
        new RedisReply.Shaped(Shape.MAP, all.subList(at, at + 2)));
  }

  private static RedisReply unsupported() {
    return RedisReply.Error.of(
        "BF.SCANDUMP and BF.LOADCHUNK are not supported: use DUMP and RESTORE");
  }
}
