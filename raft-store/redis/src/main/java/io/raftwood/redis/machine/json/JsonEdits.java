package io.raftwood.redis.machine.json;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.json.JsonArithmetic;
import io.raftwood.redis.json.JsonEdit.Fragment;
import io.raftwood.redis.json.JsonPath;
import io.raftwood.redis.json.JsonValue;
import io.raftwood.redis.json.JsonValue.Kind;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.WorkLimit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands that change numbers, booleans, strings and arrays, with a result for each match. */
public final class JsonEdits {
  public static final List<CommandSpec> ALL =
      Stream.of(
              JsonCall.write(
                  "json.numincrby",
                  4,
                  call -> compute(call, JsonArithmetic.ADD, EventName.JSON_NUMINCRBY)),
              JsonCall.write(
                  "json.nummultby",
                  4,
                  call -> compute(call, JsonArithmetic.MULTIPLY, EventName.JSON_NUMMULTBY)),
              JsonCall.write("json.toggle", -2, JsonEdits::toggle),
              JsonCall.write("json.strappend", -3, JsonEdits::appendString),
              JsonCall.write("json.arrappend", -4, call -> insert(call, false)),
              JsonCall.write("json.arrinsert", -5, call -> insert(call, true)),
              JsonCall.write("json.arrpop", -2, JsonEdits::pop)
                  .with(CommandFlag.LONG_REPLY, CommandFlag.ALLOWED_WHEN_FULL),
              JsonCall.write("json.arrtrim", 5, JsonEdits::trim)
                  .with(CommandFlag.ALLOWED_WHEN_FULL))
          .map(spec -> spec.with(CommandFlag.RETURNS_DATA))
          .toList();

  private static final Fragment TRUE = Fragment.scalar("true");
  private static final Fragment FALSE = Fragment.scalar("false");

  private JsonEdits() {}

  private static RedisReply compute(JsonCall call, JsonArithmetic operation, EventName event) {
    Bytes key = call.arguments().key();
    JsonPath path = call.path();
    JsonValue operand = call.value();
    if (operand.kind() != Kind.NUMBER) {
      throw RedisSyntaxException.of("the operand is not a number");
    }
    List<Optional<JsonValue>> results =
        call.edit(
            key,
            path,
            Kind.NUMBER,
            event,
            (edit, match) -> {
              JsonValue result = operation.apply(match, operand, call.level());
              edit.replace(match, new Fragment(result.text(), 1, 0));
              return result;
            });
    String text =
        path.legacy()
            ? JsonCall.last(results).text().toUtf8()
            : results.stream()
                .map(one -> one.map(result -> result.text().toUtf8()).orElse("null"))
                .collect(Collectors.joining(",", "[", "]"));
    return RedisReply.byProtocol(
        new RedisReply.Bulk(Bytes.utf8(text)),
        new RedisReply.Array(
            results.stream()
                .map(one -> one.map(JsonCall::number).orElse(RedisReply.NIL))
                .toList()));
  }

  private static RedisReply toggle(JsonCall call) {
    Bytes key = call.arguments().key();
    JsonPath path = call.optionalPath();
    return JsonCall.reply(
        path,
        call.edit(
            key,
            path,
            Kind.BOOLEAN,
            EventName.JSON_TOGGLE,
            (edit, match) -> {
              Fragment next = match.isTrue() ? FALSE : TRUE;
              edit.replace(match, next);
              return path.legacy()
                  ? new RedisReply.Bulk(next.text())
                  : new RedisReply.Number(match.isTrue() ? 0 : 1);
            }));
  }

  private static RedisReply appendString(JsonCall call) {
    Bytes key = call.arguments().key();
    JsonPath path = call.arguments().left() > 1 ? call.path() : JsonPath.ROOT;
    JsonValue tail = call.value();
    if (tail.kind() != Kind.STRING) {
      throw RedisSyntaxException.of("the value to append is not a string in quotes");
    }
    Bytes escaped = tail.text().slice(1, tail.text().length() - 1);
    long added = tail.string().length();
    return JsonCall.reply(
        path,
        call.edit(
            key,
            path,
            Kind.STRING,
            EventName.JSON_STRAPPEND,
            (edit, match) -> {
              edit.append(match, escaped);
              return new RedisReply.Number(match.string().length() + added);
            }));
  }

  private static RedisReply insert(JsonCall call, boolean atIndex) {
    Bytes key = call.arguments().key();
    JsonPath path = call.path();
    long given = atIndex ? call.arguments().number() : 0;
    Fragment elements = Fragment.parse(call.arguments().rest(), call::steps);
    return JsonCall.reply(
        path,
        call.edit(
            key,
            path,
            Kind.ARRAY,
            atIndex ? EventName.JSON_ARRINSERT : EventName.JSON_ARRAPPEND,
            (edit, array) -> {
              int size = array.size();
              long index = !atIndex || given < 0 ? given + size : given;
              if (index < 0 || index > size) {
                throw RedisSyntaxException.of("index out of bounds");
              }
              edit.insert(array, index < size ? array.child(index) : Optional.empty(), elements);
              return new RedisReply.Number((long) size + elements.count());
            }));
  }

  private static RedisReply pop(JsonCall call) {
    Bytes key = call.arguments().key();
    JsonPath path = call.optionalPath();
    long index = call.optionalNumber(-1);
    WorkLimit limit = call.context().stored().workLimit();
    return JsonCall.reply(
        path,
        call.edit(
            key,
            path,
            Kind.ARRAY,
            EventName.JSON_ARRPOP,
            (edit, array) -> {
              Optional<JsonValue> element = array.child(clamp(index, array.size()));
              element.ifPresent(edit::remove);
              return element.map(JsonValue::text).map(limit::reply).orElse(RedisReply.NIL);
            }));
  }

  private static RedisReply trim(JsonCall call) {
    Bytes key = call.arguments().key();
    JsonPath path = call.path();
    long start = call.arguments().number();
    long stop = call.arguments().number();
    return JsonCall.reply(
        path,
        call.edit(
            key,
            path,
            Kind.ARRAY,
            EventName.JSON_ARRTRIM,
            (edit, array) -> {
              int size = array.size();
              long first = clamp(start, size);
              long last = clamp(stop, size);
              if (size == 0 || start >= size || first > last) {
                edit.clear(array);
                return new RedisReply.Number(0);
              }
              edit.trim(array, first, last);
              return new RedisReply.Number(last - first + 1);
            }));
  }

  /** The nearest index that an array of {@code size} has; a negative one counts from the end. */
  static long clamp(long index, int size) {
    return index < 0 ? Math.max(0, index + size) : Math.min(index, size - 1L);
  }
}
