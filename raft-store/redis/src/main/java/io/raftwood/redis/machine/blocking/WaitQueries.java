package io.raftwood.redis.machine.blocking;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.ConsumerGroup;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.FoundStream;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.redis.Awaited;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.stream.Streams;
import io.raftwood.redis.syntax.BlockingPop;
import io.raftwood.redis.syntax.StreamArguments;
import io.raftwood.redis.syntax.StreamRead;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The queries of blocked calls and of the leader that wakes them, so that only takes write. */
public final class WaitQueries {
  public static final List<CommandSpec> ALL =
      List.of(
          CommandSpec.internal(InternalCommand.PROBE, false, WaitQueries::probe),
          CommandSpec.internal(InternalCommand.COUNT, false, WaitQueries::count));

  /** A consumer may take all new entries, so no more consumers than this are woken at once. */
  private static final int GROUP_ENTRIES_COUNTED = 64;

  /** Counting may run on an I/O thread, so the number of large entries is only estimated. */
  private static final long COUNT_WORK = 2 << 20;

  private WaitQueries() {}

  private static RedisReply probe(CommandContext context, List<Bytes> call) {
    if (StreamRead.isOne(call)) {
      StreamRead read = StreamRead.parse(call);
      return read.reader().isPresent() ? reply(readiness(context, read)) : lastIds(context, read);
    }
    boolean ready =
        BlockingCommands.firstSource(context.found(), BlockingPop.parse(call)).isPresent();
    return reply(ready ? InternalCommand.Readiness.IN_TURN : InternalCommand.Readiness.EMPTY);
  }

  private static RedisReply lastIds(CommandContext context, StreamRead read) {
    return new RedisReply.Array(
        read.keys().stream()
            .map(key -> Streams.found(context, key).map(stream -> stream.counters().lastId()))
            .<RedisReply>map(
                id -> new RedisReply.Bulk(Bytes.utf8(id.orElse(StreamId.MIN).toString())))
            .toList());
  }

  /** A consumer's history and the error for a missing group come from the command itself. */
  private static InternalCommand.Readiness readiness(CommandContext context, StreamRead read) {
    if (!read.ids().stream().allMatch(id -> StreamArguments.is(id, '>'))) {
      return InternalCommand.Readiness.AT_ONCE;
    }
    boolean ready = false;
    for (Bytes key : read.keys()) {
      Optional<FoundStream> stream = Streams.found(context, key);
      Optional<ConsumerGroup> group =
          stream.flatMap(found -> found.group(read.reader().orElseThrow().group()));
      if (group.isEmpty()) {
        return InternalCommand.Readiness.AT_ONCE;
      }
      ready = ready || stream.get().endsAfter(group.get().lastDelivered());
    }
    return ready ? InternalCommand.Readiness.IN_TURN : InternalCommand.Readiness.EMPTY;
  }

  private static RedisReply reply(InternalCommand.Readiness readiness) {
    return new RedisReply.Number(readiness.ordinal());
  }

  private static RedisReply count(CommandContext context, Awaited awaited) {
    Optional<FoundObject> found =
        FoundObject.find(context.found(awaited.database()).context(), awaited.key());
    return new RedisReply.Number(
        switch (awaited.kind()) {
          case ELEMENT -> size(found, ObjectType.LIST);
          case MEMBER -> size(found, ObjectType.SORTED_SET);
          case ENTRY -> hasEntryAfter(stream(found), awaited.detail()) ? Long.MAX_VALUE : 0;
          case GROUP_ENTRY -> newEntries(context, stream(found), awaited.detail());
        });
  }

  static Optional<FoundStream> stream(Optional<FoundObject> found) {
    return found.filter(object -> object.type() == ObjectType.STREAM).map(FoundStream::of);
  }

  private static boolean hasEntryAfter(Optional<FoundStream> stream, Bytes id) {
    return stream.isPresent() && stream.get().endsAfter(StreamArguments.id(id));
  }

  /** If the group is gone, all its consumers have to be told. */
  private static long newEntries(CommandContext context, Optional<FoundStream> stream, Bytes name) {
    Optional<ConsumerGroup> group = stream.flatMap(found -> found.group(name));
    if (group.isEmpty()) {
      return Long.MAX_VALUE;
    }
    List<StreamId> ids = new ArrayList<>();
    Predicate<StreamId> more =
        id ->
            ids.add(id)
                && ids.size() < GROUP_ENTRIES_COUNTED
                && context.account().spent() < COUNT_WORK;
    stream.get().idsAfter(group.get().lastDelivered(), GROUP_ENTRIES_COUNTED, more);
    long estimate = context.account().spent() < COUNT_WORK ? 0 : stream.get().lag(group.get());
    return Math.max(ids.size(), Math.min(estimate, GROUP_ENTRIES_COUNTED));
  }

  private static long size(Optional<FoundObject> found, ObjectType type) {
    return found.filter(object -> object.type() == type).map(FoundObject::size).orElse(0L);
  }
}
