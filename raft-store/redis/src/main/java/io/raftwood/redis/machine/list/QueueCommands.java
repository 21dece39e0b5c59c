package io.raftwood.redis.machine.list;

import static io.raftwood.kv.redis.ListEnd.LEFT;
import static io.raftwood.kv.redis.ListEnd.RIGHT;
import static io.raftwood.redis.CommandFlag.ALLOWED_WHEN_FULL;
import static io.raftwood.redis.CommandFlag.ENQUEUES;
import static io.raftwood.redis.CommandFlag.FILLS_QUEUE;
import static io.raftwood.redis.CommandFlag.LONG_REPLY;
import static io.raftwood.redis.CommandFlag.RETURNS_DATA;
import static io.raftwood.redis.CommandFlag.STORES_ARGUMENTS;
import static io.raftwood.redis.CommandFlag.TAKES_JOBS;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.FoundList;
import io.raftwood.kv.object.StoredList;
import io.raftwood.kv.redis.ListEnd;
import io.raftwood.raft.TestFault;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.machine.command.StoredNames;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.redis.syntax.Replay;
import java.util.List;
import java.util.Optional;

/** Commands that push and pop at the ends of lists. */
public final class QueueCommands {
  public static final List<CommandSpec> ALL =
      List.of(
          pushing("lpush", LEFT, true).with(STORES_ARGUMENTS, ENQUEUES),
          pushing("rpush", RIGHT, true).with(STORES_ARGUMENTS, ENQUEUES),
          pushing("lpushx", LEFT, false),
          pushing("rpushx", RIGHT, false),
          popping(
              CommandSpec.write("lpop", -2, (context, arguments) -> pop(context, arguments, LEFT))),
          popping(
              CommandSpec.write(
                  "rpop", -2, (context, arguments) -> pop(context, arguments, RIGHT))),
          popping(
                  CommandSpec.of(
                      new CommandSignature("lmpop", -4, true, 0, 0, 0, 1), QueueCommands::lmpop))
              .withKeys(arguments ->
                  ListArguments.Pop.read(new Arguments("lmpop", arguments, () -> 0)).keys()),
          popping(
              CommandSpec.of(new CommandSignature("lmove", 5, true, 1, 2, 1), QueueCommands::lmove)
                  .with(FILLS_QUEUE)),
          popping(
              CommandSpec.of(
                      new CommandSignature("rpoplpush", 3, true, 1, 2, 1),
                      (context, arguments) ->
                          reply(
                              move(
                                  context.stored(), arguments.key(), arguments.key(), RIGHT, LEFT)))
                  .with(FILLS_QUEUE)));

  private QueueCommands() {}

  /** The receiving node refuses what is too long, so that it does not enter the log. */
  private static CommandSpec pushing(String name, ListEnd end, boolean creates) {
    return CommandSpec.write(
            name,
            -3,
            (context, arguments) -> {
              StoredList list = context.stored().list(arguments.key());
              boolean pushes = creates || list.found().isPresent();
              pushes &= !context.hasDefect(TestFault.DROP_ELEMENT);
              return new RedisReply.Number(pushes ? push(list, end, arguments.rest()) : 0);
            })
        .with(FILLS_QUEUE)
        .replayed(Replay.ELEMENTS_OF_KEY)
        .withKeys(rest -> {
          ListArguments.elements(rest.subList(2, rest.size()));
          return List.of(Arguments.key(rest.get(1)));
        });
  }

  /** Workers can drain their queues while disks are full, also into lists of jobs in progress. */
  public static CommandSpec popping(CommandSpec spec) {
    return spec.with(ALLOWED_WHEN_FULL, RETURNS_DATA, LONG_REPLY, TAKES_JOBS);
  }

  private static long push(StoredList list, ListEnd end, List<Bytes> values) {
    list.push(end, values);
    list.object().save(pushed(end));
    return list.size();
  }

  /** Takes up to {@code count} elements from an end, the outermost first. */
  static List<Bytes> pop(StoredNames names, Bytes key, ListEnd end, long count) {
    return pop(names, names.list(key), end, count);
  }

  private static List<Bytes> pop(StoredNames names, StoredList list, ListEnd end, long count) {
    long taken = Math.min(count, list.size());
    if (taken == 0) {
      return List.of();
    }
    WorkLimit workLimit = names.workLimit().refusing(LimitErrors.ELEMENTS_POPPED);
    if (!workLimit.mayWrite(taken)) {
      throw new RefusedException(LimitErrors.ELEMENTS_POPPED);
    }
    FoundList found = list.found().orElseThrow();
    List<Bytes> values = ListReads.values(found.walk(end, 0, taken), workLimit);
    list.pop(end, values);
    list.object().save(popped(end));
    return values;
  }

  /** Moves an element between the ends of two lists, or of one; empty if there is none. */
  static Optional<Bytes> move(
      StoredNames names, Bytes source, Bytes destination, ListEnd from, ListEnd to) {
    StoredList list = names.list(source);
    if (list.size() == 0) {
      return Optional.empty();
    }
    StoredList target = source.equals(destination) ? list : names.list(destination);
    Bytes value = list.found().orElseThrow().get(from == LEFT ? 0 : list.size() - 1);
    names.workLimit().take(value);
    list.pop(from, List.of(value));
    push(target, to, List.of(value));
    list.object().save(popped(from));
    return Optional.of(value);
  }

  private static EventName pushed(ListEnd end) {
    return end == LEFT ? EventName.LPUSH : EventName.RPUSH;
  }

  private static EventName popped(ListEnd end) {
    return end == LEFT ? EventName.LPOP : EventName.RPOP;
  }

  private static RedisReply pop(CommandContext context, Arguments arguments, ListEnd end) {
    Bytes key = arguments.key();
    if (!arguments.hasNext()) {
      return reply(pop(context.stored(), key, end, 1).stream().findFirst());
    }
    if (arguments.left() > 1) {
      throw arguments.wrongNumber();
    }
    long count =
        ListArguments.atLeast(0, arguments.any(), "value is out of range, must be positive");
    StoredList list = context.stored().list(key);
    return list.size() == 0
        ? RedisReply.NO_ARRAY
        : ListReads.array(pop(context.stored(), list, end, count));
  }

  private static RedisReply lmpop(CommandContext context, Arguments arguments) {
    ListArguments.Pop pop = ListArguments.Pop.read(arguments);
    for (Bytes key : pop.keys()) {
      List<Bytes> values = pop(context.stored(), key, pop.end(), pop.count());
      if (!values.isEmpty()) {
        return new RedisReply.Array(List.of(new RedisReply.Bulk(key), ListReads.array(values)));
      }
    }
    return RedisReply.NO_ARRAY;
  }

  private static RedisReply lmove(CommandContext context, Arguments arguments) {
    return reply(
        move(
            context.stored(),
            arguments.key(),
            arguments.key(),
            ListArguments.end(arguments),
            ListArguments.end(arguments)));
  }

  private static RedisReply reply(Optional<Bytes> value) {
    return value.<RedisReply>map(RedisReply.Bulk::new).orElse(RedisReply.NIL);
  }
}
