package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import java.util.List;
import java.util.Optional;

/** Distinguishes a worker that drains its queue from one that cycles through it. Pure functions. */
public final class Draining {
  private Draining() {}

  /** The part of {@code reply} that has or counts the jobs that {@code command} took, if any. */
  public static Optional<RedisReply> jobs(RedisCommand command, RedisReply reply) {
    if (!command.has(CommandFlag.TAKES_JOBS) || !isSomething(reply)) {
      return Optional.empty();
    }
    if (!(command instanceof GenericCommand generic)) {
      return Optional.of(reply);
    }
    List<Bytes> sent = generic.invocation().arguments();
    Optional<List<Bytes>> blocked = blockedCall(sent);
    RedisReply jobs =
        blocked.isPresent() || command.has(CommandFlag.CURSOR_FIRST)
            ? ((RedisReply.Array) reply).replies().get(1)
            : reply;
    return isSomething(jobs) && !repeats(generic, blocked.orElse(sent))
        ? Optional.of(jobs)
        : Optional.empty();
  }

  /** The client's call, if a node has {@code sent} it for a receipt, which leads the reply. */
  private static Optional<List<Bytes>> blockedCall(List<Bytes> sent) {
    String name = Arguments.lower(sent.get(0));
    if (name.equals(InternalCommand.TAKE.name())) {
      return Optional.of(InternalCommand.TAKE.layout().decode(sent.get(1)).call());
    }
    return name.equals(InternalCommand.TAKE_AND_SETTLE.name())
        ? Optional.of(InternalCommand.TAKE_AND_SETTLE.layout().decode(sent.get(1)).take().call())
        : Optional.empty();
  }

  /**
   * Whether it can hand out the same job for ever: it rotates a list, or reads pending entries
   * again.
   */
  private static boolean repeats(GenericCommand command, List<Bytes> call) {
    if (command.has(CommandFlag.FILLS_QUEUE)) {
      return command.keys().stream().allMatch(command.keys().get(0)::equals);
    }
    return StreamRead.isOne(call)
        && !StreamRead.parse(call).ids().stream().allMatch(id -> StreamArguments.is(id, '>'));
  }

  private static boolean isSomething(RedisReply reply) {
    return reply instanceof RedisReply.Bulk
        || reply instanceof RedisReply.Number count && count.number() > 0
        || reply instanceof RedisReply.Array array && !array.replies().isEmpty()
        || reply instanceof RedisReply.Shaped shaped && !shaped.replies().isEmpty();
  }
}
