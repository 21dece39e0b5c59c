package io.raftwood.redis.machine.json;

import io.raftwood.bytes.Bytes;
import io.raftwood.document.JsonParser;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.json.JsonFormat;
import io.raftwood.redis.json.JsonOrder;
import io.raftwood.redis.json.JsonOutput;
import io.raftwood.redis.json.JsonPath;
import io.raftwood.redis.json.JsonValue;
import io.raftwood.redis.json.JsonValue.Kind;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** The commands that read documents. */
public final class JsonReads {
  public static final List<CommandSpec> ALL =
      List.of(
          JsonCall.read("json.get", -2, JsonReads::get),
          JsonCall.of(new CommandSignature("json.mget", -3, false, 1, -2, 1), JsonReads::getMany)
              .with(CommandFlag.READS_EACH_KEY),
          JsonCall.read("json.type", -2, JsonReads::type),
          JsonCall.read(
              "json.strlen",
              -2,
              call -> measure(call, Kind.STRING, string -> string.string().length())),
          JsonCall.read("json.arrlen", -2, call -> measure(call, Kind.ARRAY, JsonValue::size)),
          JsonCall.read("json.objlen", -2, call -> measure(call, Kind.OBJECT, JsonValue::size)),
          JsonCall.read("json.objkeys", -2, JsonReads::names),
          JsonCall.read("json.arrindex", -4, JsonReads::index),
          JsonCall.read("json.resp", -2, JsonReads::resp),
          JsonCall.of(new CommandSignature("json.debug", -3, false, 2, 2, 1), JsonReads::debug));

  /** The largest document within brackets, with some white space. */
  private static final int TEXT_BYTES_MAX = 40 << 20;

  /** Leaves room for the arrays of a path and of a transaction. */
  private static final int RESP_DEPTH_MAX = RedisLimits.REPLY_DEPTH_MAX - 4;

  private JsonReads() {}

  private static void requireShort(long length) {
    if (length > TEXT_BYTES_MAX) {
      throw new RefusedException(tooLong());
    }
  }

  private static RedisReply.Error tooLong() {
    return RedisReply.Error.of("the reply would be too long: use a narrower path, or fewer keys");
  }

  private static WorkLimit limit(JsonCall call) {
    return WorkLimit.whole(call.context().found().context()).refusing(tooLong());
  }

  private static RedisReply get(JsonCall call) {
    Arguments arguments = call.arguments();
    Bytes key = arguments.key();
    Map<String, Bytes> spaces = new HashMap<>();
    List<Bytes> given = new ArrayList<>();
    while (arguments.hasNext()) {
      Bytes next = arguments.any();
      String option = Arguments.lower(next);
      switch (option) {
        case "indent", "newline", "space" -> spaces.put(option, arguments.any());
        case "noescape" -> {}
        case "format" -> throw RedisSyntaxException.of("the option FORMAT is not supported");
        default -> given.add(next);
      }
    }
    Optional<JsonValue> root = call.find(key);
    if (root.isEmpty()) {
      return RedisReply.NIL;
    }
    JsonFormat format =
        new JsonFormat(
            spaces.getOrDefault("indent", Bytes.EMPTY),
            spaces.getOrDefault("newline", Bytes.EMPTY),
            spaces.getOrDefault("space", Bytes.EMPTY));
    Set<Bytes> paths = new LinkedHashSet<>(given);
    boolean several = (call.isExact() ? given.size() : paths.size()) > 1;
    Bytes text = several ? byPath(call, root.get(), paths) : only(call, root.get(), paths);
    return limit(call)
        .reply(format.format(JsonValue.of(text, call::steps), JsonReads::requireShort));
  }

  private static Bytes only(JsonCall call, JsonValue root, Set<Bytes> paths) {
    JsonPath path = paths.stream().findAny().map(call::path).orElse(JsonPath.ROOT);
    return text(root, path, path.legacy()).orElseThrow(() -> JsonCall.noMatch(path));
  }

  /** An object with a member for each path. One that is not legacy makes all values arrays. */
  private static Bytes byPath(JsonCall call, JsonValue root, Set<Bytes> paths) {
    boolean legacy = paths.stream().allMatch(JsonPath::isLegacy);
    JsonOutput out = new JsonOutput(JsonReads::requireShort).add('{');
    for (Bytes written : paths) {
      JsonPath path = call.path(written);
      out.separate().add(JsonParser.quoted(written)).add(':');
      out.add(text(root, path, legacy).orElseThrow(() -> JsonCall.noMatch(path)));
    }
    return out.add('}').toBytes();
  }

  /** The first match, or an array of all. */
  private static Optional<Bytes> text(JsonValue root, JsonPath path, boolean first) {
    List<JsonValue> matches = path.select(root);
    if (first) {
      return matches.stream().findFirst().map(JsonValue::text);
    }
    JsonOutput out = new JsonOutput(JsonReads::requireShort).add('[');
    matches.forEach(match -> out.separate().value(match));
    return Optional.of(out.add(']').toBytes());
  }

  private static RedisReply getMany(JsonCall call) {
    List<Bytes> keys = call.arguments().keys(call.arguments().left() - 1);
    JsonPath path = call.path();
    WorkLimit limit = limit(call);
    List<RedisReply> replies = new ArrayList<>();
    for (Bytes key : keys) {
      long mark = MemoryMeter.mark();
      Optional<Bytes> text =
          FoundObject.find(call.context().found().context(), key)
              .filter(object -> object.type() == ObjectType.JSON)
              .flatMap(document -> text(call.root(document), path, path.legacy()));
      MemoryMeter.reset(mark);
      replies.add(text.map(limit::reply).orElse(RedisReply.NIL));
    }
    return new RedisReply.Array(replies);
  }

  private static RedisReply type(JsonCall call) {
    Bytes key = call.arguments().key();
    JsonPath path = call.optionalPath();
    call.expectEnd();
    Optional<JsonValue> root = call.find(key);
    RedisReply reply = RedisReply.NIL;
    if (root.isPresent()) {
      WorkLimit limit = limit(call);
      Stream<RedisReply> types =
          path.select(root.get()).stream()
              .map(match -> match.isInteger(call.level()) ? "integer" : match.kind().token())
              .map(type -> limit.reply(Bytes.utf8(type)));
      reply =
          path.legacy() ? types.findFirst().orElse(reply) : new RedisReply.Array(types.toList());
    }
    return RedisReply.byProtocol(reply, new RedisReply.Array(List.of(reply)));
  }

  private static RedisReply measure(JsonCall call, Kind kind, ToIntFunction<JsonValue> size) {
    Bytes key = call.arguments().key();
    return each(
        call,
        key,
        call.optionalPath(),
        kind,
        match -> new RedisReply.Number(size.applyAsInt(match)));
  }

  private static RedisReply names(JsonCall call) {
    Bytes key = call.arguments().key();
    WorkLimit limit = limit(call);
    return each(
        call,
        key,
        call.optionalPath(),
        Kind.OBJECT,
        object -> {
          List<RedisReply> names = new ArrayList<>();
          object.forEach(member -> names.add(limit.reply(member.name())));
          return new RedisReply.Array(names);
        });
  }

  private static RedisReply index(JsonCall call) {
    Bytes key = call.arguments().key();
    JsonPath path = call.path();
    JsonValue wanted = call.value();
    long start = call.optionalNumber(0);
    long stop = call.optionalNumber(0);
    JsonOrder order = new JsonOrder(call.level());
    RedisReply reply =
        each(
            call,
            key,
            path,
            Kind.ARRAY,
            array -> {
              int size = array.size();
              long first = JsonEdits.clamp(start, size);
              long end = stop > 0 ? stop : stop + size;
              Iterator<JsonValue> elements = array.iterator();
              for (long index = 0; index < end && elements.hasNext(); index++) {
                JsonValue element = elements.next();
                if (index >= first && order.areEqual(element, wanted, true)) {
                  return new RedisReply.Number(index);
                }
              }
              return new RedisReply.Number(-1);
            });
    // Only a missing key gives nil, which unlike the other reads this one does not return.
    return reply.equals(RedisReply.NIL) && call.isExact() ? JsonCall.NO_KEY : reply;
  }

  /**
   * A reply for each match, nil for those of another kind; for a legacy path, that of the first.
   */
  private static RedisReply each(
      JsonCall call, Bytes key, JsonPath path, Kind kind, Function<JsonValue, RedisReply> reply) {
    call.expectEnd();
    Optional<JsonValue> root = call.find(key);
    if (root.isEmpty()) {
      return path.legacy() ? RedisReply.NIL : JsonCall.NO_KEY;
    }
    List<JsonValue> matches = path.select(root.get());
    if (!path.legacy()) {
      return new RedisReply.Array(
          matches.stream()
              .map(match -> match.kind() == kind ? reply.apply(match) : RedisReply.NIL)
              .toList());
    }
    if (matches.isEmpty() && kind == Kind.OBJECT) {
      return RedisReply.NIL;
    }
    JsonValue first = matches.stream().findFirst().orElseThrow(() -> JsonCall.noMatch(path));
    if (first.kind() != kind) {
      throw JsonCall.wrongKind(kind);
    }
    return reply.apply(first);
  }

  private static RedisReply resp(JsonCall call) {
    WorkLimit limit = limit(call);
    return anyKind(call, false, match -> resp(match, limit, RESP_DEPTH_MAX));
  }

  private static RedisReply resp(JsonValue value, WorkLimit limit, int depthLeft) {
    if (value.kind() == Kind.STRING) {
      return limit.reply(value.string());
    }
    limit.take(Bytes.EMPTY);
    if (!value.isContainer()) {
      return value.kind() == Kind.NUMBER
          ? JsonCall.number(value)
          : value.kind() == Kind.NULL
              ? RedisReply.NIL
              : new RedisReply.Status(value.text().toUtf8());
    }
    if (depthLeft == 0) {
      throw RedisSyntaxException.of(
          "JSON.RESP shows at most " + RESP_DEPTH_MAX + " levels: use JSON.GET");
    }
    boolean isObject = value.kind() == Kind.OBJECT;
    List<RedisReply> parts = new ArrayList<>(List.of(new RedisReply.Status(isObject ? "{" : "[")));
    for (JsonValue child : value) {
      if (isObject) {
        parts.add(limit.reply(child.name()));
      }
      parts.add(resp(child, limit, depthLeft - 1));
    }
    return new RedisReply.Array(parts);
  }

  private static RedisReply debug(JsonCall call) {
    if (!call.arguments().option().equals("memory")) {
      throw RedisSyntaxException.of("only JSON.DEBUG MEMORY is supported");
    }
    return anyKind(call, call.isExact(), match -> new RedisReply.Number(match.text().length()));
  }

  /** Without a key it gives nil, unless it {@code measures}: then there is nothing to count. */
  private static RedisReply anyKind(
      JsonCall call, boolean measures, Function<JsonValue, RedisReply> reply) {
    Bytes key = call.arguments().key();
    JsonPath path = call.optionalPath();
    call.expectEnd();
    Optional<JsonValue> root = call.find(key);
    if (root.isEmpty()) {
      RedisReply nothing =
          path.legacy() ? new RedisReply.Number(0) : new RedisReply.Array(List.of());
      return measures ? nothing : RedisReply.NIL;
    }
    Stream<RedisReply> replies = path.select(root.get()).stream().map(reply);
    return path.legacy()
        ? replies.findFirst().orElseThrow(() -> JsonCall.noMatch(path))
        : new RedisReply.Array(replies.toList());
  }
}
