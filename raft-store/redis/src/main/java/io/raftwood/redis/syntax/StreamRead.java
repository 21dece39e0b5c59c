package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The arguments of {@code XREAD} or {@code XREADGROUP}. A replica never blocks: it replies nil, and
 * the client's node waits and asks again.
 *
 * @param count most entries of each stream
 * @param blockMillis 0 = for ever
 * @param reader present in {@code XREADGROUP}
 * @param ids one for each key, as the client wrote them
 */
public record StreamRead(
    long count,
    OptionalLong blockMillis,
    Optional<Reader> reader,
    boolean noAck,
    List<Bytes> keys,
    List<Bytes> ids) {

  /** The consumer and its group in {@code XREADGROUP}. */
  public record Reader(Bytes group, Bytes consumer) {}

  /**
   * Reads {@code arguments}, the command's name first.
   *
   * @throws RedisSyntaxException when the arguments are invalid
   */
  public static StreamRead parse(List<Bytes> arguments) {
    return parse(new Arguments(Arguments.lower(arguments.get(0)), arguments));
  }

  /** Like {@link #parse(List)}, but for arguments that are positioned after the name. */
  public static StreamRead parse(Arguments arguments) {
    long count = 0;
    OptionalLong block = OptionalLong.empty();
    Optional<Reader> reader = Optional.empty();
    boolean noAck = false;
    for (String option = arguments.option(); !option.equals("streams"); ) {
      switch (option) {
        case "block" -> block = OptionalLong.of(timeout(arguments.any()));
        case "count" -> count = arguments.number();
        case "group" -> {
          reader = Optional.of(new Reader(arguments.any(), StreamArguments.name(arguments.any())));
          requireGroupCommand(arguments, "GROUP");
        }
        case "noack" -> {
          requireGroupCommand(arguments, "NOACK");
          noAck = true;
        }
        default -> throw arguments.syntaxError();
      }
      option = arguments.option();
    }
    List<Bytes> keys = keys(arguments);
    if (isOfGroup(arguments) && reader.isEmpty()) {
      throw RedisSyntaxException.of("Missing GROUP option for XREADGROUP");
    }
    return new StreamRead(
        count > 0 ? count : Long.MAX_VALUE, block, reader, noAck, keys, arguments.rest());
  }

  private static List<Bytes> keys(Arguments arguments) {
    if (!arguments.hasNext()) {
      throw arguments.syntaxError();
    }
    if (arguments.left() % 2 != 0) {
      throw RedisSyntaxException.of(
          "Unbalanced XREAD list of streams: for each stream key an ID or '$' must be specified.");
    }
    return arguments.keys(arguments.left() / 2);
  }

  private static long timeout(Bytes argument) {
    long millis = StreamArguments.number(argument, "timeout is not an integer or out of range");
    if (millis < 0) {
      throw RedisSyntaxException.of("timeout is negative");
    }
    return millis;
  }

  private static boolean isOfGroup(Arguments arguments) {
    return arguments.name().equals("xreadgroup");
  }

  private static void requireGroupCommand(Arguments arguments, String option) {
    if (!isOfGroup(arguments)) {
      throw RedisSyntaxException.of(
          "The %s option is only supported by XREADGROUP. You called XREAD instead."
              .formatted(option));
    }
  }

  /** Whether {@code call}, with its name first, is one of the two commands. */
  public static boolean isOne(List<Bytes> call) {
    return Arguments.lower(call.get(0)).startsWith("xread");
  }

  /** Whether {@code call} is a valid {@code XREAD} with the ID {@code +}. */
  public static boolean asksForLastEntry(List<Bytes> call) {
    try {
      return hasPlus(call) && hasPlus(parse(call).ids());
    } catch (RedisSyntaxException e) {
      return false;
    }
  }

  private static boolean hasPlus(List<Bytes> arguments) {
    return arguments.stream().anyMatch(each -> StreamArguments.is(each, '+'));
  }

  /** The ID that a new entry of stream {@code index} must follow; any will do for {@code +}. */
  public Bytes awaitedAfter(int index) {
    return StreamArguments.is(ids.get(index), '+') ? Bytes.utf8("0") : ids.get(index);
  }

  /** Whether it is an {@code XREAD} with a {@code $}, which must be fixed before a wait. */
  public boolean hasLatest() {
    return reader.isEmpty() && ids.stream().anyMatch(id -> StreamArguments.is(id, '$'));
  }

  /** The arguments of this {@code XREAD} with an ID of the array in the place of each {@code $}. */
  public List<Bytes> withLastIds(RedisReply lastIds) {
    List<Bytes> arguments = new ArrayList<>();
    List.of("xread", "count", Long.toString(count), "streams")
        .forEach(each -> arguments.add(Bytes.utf8(each)));
    arguments.addAll(keys);
    for (int i = 0; i < ids.size(); i++) {
      RedisReply last = ((RedisReply.Array) lastIds).replies().get(i);
      arguments.add(
          StreamArguments.is(ids.get(i), '$') ? ((RedisReply.Bulk) last).value() : ids.get(i));
    }
    return arguments;
  }
}
