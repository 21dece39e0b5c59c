package io.raftwood.redis.machine.stream;

import static io.raftwood.redis.CommandFlag.ALLOWED_WHEN_FULL;
import static io.raftwood.redis.CommandFlag.TAKES_JOBS;
import static io.raftwood.redis.machine.stream.StreamReplies.array;
import static io.raftwood.redis.machine.stream.StreamReplies.number;
import static io.raftwood.redis.machine.stream.StreamReplies.text;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.ConsumerGroup;
import io.raftwood.kv.object.StoredGroup;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart.Pending;
import io.raftwood.level.Feature;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.Replay;
import io.raftwood.redis.syntax.StreamArguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** {@code XACK} and {@code XPENDING}. */
public final class PendingCommands {
  public static final List<CommandSpec> ALL =
      List.of(
          CommandSpec.write("xack", -4, PendingCommands::acknowledge)
              .with(ALLOWED_WHEN_FULL, TAKES_JOBS)
              .replayed(Replay.ELEMENTS_OF_GROUP),
          CommandSpec.read("xpending", -3, PendingCommands::pending)
              .with(CommandFlag.SHOWS_DELIVERIES));

  private PendingCommands() {}

  private static RedisReply acknowledge(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    Bytes name = arguments.any();
    Optional<StoredGroup> group =
        Streams.stored(context, key).flatMap(stream -> stream.storedGroup(name));
    if (group.isEmpty()) {
      return number(0);
    }
    int acknowledged = 0;
    for (StreamId id : StreamArguments.ids(arguments)) {
      Optional<Pending> entry = group.get().findPending(id);
      if (entry.isPresent()) {
        Streams.chargePending(context, 1, entry.get().consumer());
        if (Feature.FEWER_LOOKUPS.isEnabledAt(context.level())) {
          group.get().removePending(entry.get());
        } else {
          group.get().acknowledge(id);
        }
        acknowledged++;
      }
    }
    return number(acknowledged);
  }

  /** Which pending entries {@code XPENDING} lists. */
  private record Selection(
      long minIdleMillis, StreamId from, StreamId to, long count, Optional<Bytes> consumer) {
    static Selection read(Arguments arguments) {
      if (arguments.left() < 3 || arguments.left() > 6) {
        throw arguments.syntaxError();
      }
      long minIdleMillis = 0;
      if (Arguments.lower(arguments.peek()).equals("idle")) {
        arguments.any();
        minIdleMillis = arguments.number();
      }
      Bytes from = arguments.any();
      Bytes to = arguments.any();
      long count = arguments.number();
      return new Selection(
          minIdleMillis,
          StreamArguments.start(from),
          StreamArguments.end(to),
          count,
          arguments.rest().stream().findFirst());
    }
  }

  private static RedisReply pending(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    Bytes name = arguments.any();
    Optional<Selection> selection =
        arguments.hasNext() ? Optional.of(Selection.read(arguments)) : Optional.empty();
    ConsumerGroup group =
        Streams.found(context, key)
            .flatMap(stream -> stream.group(name))
            .orElseThrow(() -> Streams.noKeyOrGroup(key, name, ""));
    StreamReplies replies = StreamReplies.ofRead(context);
    return selection.isPresent()
        ? list(context, replies, group, selection.get())
        : summary(replies, group);
  }

  private static RedisReply summary(StreamReplies replies, ConsumerGroup group) {
    if (group.pendingCount() == 0) {
      return array(number(0), RedisReply.NIL, RedisReply.NIL, RedisReply.NO_ARRAY);
    }
    List<RedisReply> owners = new ArrayList<>();
    group.consumers(
        Bytes.EMPTY,
        one ->
            one.pendingCount() == 0
                || owners.add(array(replies.name(one.name()), text(one.pendingCount()))));
    return array(
        number(group.pendingCount()),
        text(group.firstPending()),
        text(group.lastPending()),
        new RedisReply.Array(owners));
  }

  private static RedisReply list(
      CommandContext context, StreamReplies replies, ConsumerGroup group, Selection wanted) {
    long nowMillis = Streams.nowMillis(context);
    long[] passed = {0};
    List<RedisReply> listed = new ArrayList<>();
    Predicate<Pending> more =
        entry -> {
          boolean within = listed.size() < wanted.count() && !wanted.to().isBefore(entry.id());
          if (within && entry.idleMillis(nowMillis) >= wanted.minIdleMillis()) {
            listed.add(
                array(
                    replies.id(entry.id()),
                    replies.name(entry.consumer()),
                    number(entry.idleMillis(nowMillis)),
                    number(entry.deliveries())));
          } else {
            context.account().searching(++passed[0], group.pendingCount());
          }
          return within;
        };
    if (wanted.consumer().isEmpty()) {
      group.pending(wanted.from(), more);
    } else {
      group
          .consumer(wanted.consumer().get())
          .ifPresent(one -> group.pending(one, wanted.from(), more));
    }
    return new RedisReply.Array(listed);
  }
}
