package io.raftwood.redis.machine.blocking;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.FoundNames;
import io.raftwood.redis.machine.list.QueueCommands;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.BlockingPop;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The blocking commands on lists and sorted sets as a replica runs them: without waiting. In {@code
 * MULTI} and scripts they never block; otherwise the client's node waits before it sends one.
 */
public final class BlockingCommands {
  public static final List<CommandSpec> ALL =
      BlockingPop.ALL.stream().map(BlockingCommands::blocking).toList();

  private BlockingCommands() {}

  private static CommandSpec blocking(BlockingPop.Syntax syntax) {
    CommandSpec spec =
        QueueCommands.popping(CommandSpec.of(syntax.form(), BlockingCommands::run))
            .withKeys(call -> BlockingPop.parse(call).keys())
            .with(CommandFlag.BLOCKING);
    return syntax.moves() ? spec.with(CommandFlag.FILLS_QUEUE) : spec;
  }

  private static RedisReply run(CommandContext context, Arguments arguments) {
    BlockingPop pop = BlockingPop.read(arguments);
    return firstSource(context.found(), pop)
        .map(key -> take(context, pop, key))
        .orElse(pop.target().isPresent() ? RedisReply.NIL : RedisReply.NO_ARRAY);
  }

  /** The first source that exists; refuses one of another type. */
  static Optional<Bytes> firstSource(FoundNames names, BlockingPop pop) {
    for (Bytes key : pop.sources()) {
      if (names.object(key, pop.end().type()).isPresent()) {
        return Optional.of(key);
      }
    }
    return Optional.empty();
  }

  /** Executes {@code pop} on {@code key}, which has elements. */
  static RedisReply take(CommandContext context, BlockingPop pop, Bytes key) {
    Bytes end = Bytes.utf8(pop.end().name());
    if (pop.target().isPresent()) {
      BlockingPop.Target to = pop.target().get();
      return context.delegate(
          List.of(Bytes.utf8("lmove"), key, to.key(), end, Bytes.utf8(to.end().name())));
    }
    if (pop.end().type() == ObjectType.LIST && pop.count().isEmpty()) {
      RedisReply element =
          context.delegate(
              List.of(Bytes.utf8(pop.end() == BlockingPop.End.LEFT ? "lpop" : "rpop"), key));
      return element instanceof RedisReply.Bulk
          ? new RedisReply.Array(List.of(new RedisReply.Bulk(key), element))
          : element;
    }
    Bytes name = Bytes.utf8(pop.end().type() == ObjectType.LIST ? "lmpop" : "zmpop");
    Bytes count = DecimalText.format(pop.count().orElse(1));
    RedisReply reply =
        context.delegate(
            List.of(name, DecimalText.format(1), key, end, Bytes.utf8("count"), count));
    return pop.count().isEmpty() && reply instanceof RedisReply.Array
        ? new RedisReply.Array(leaves(reply).toList())
        : reply;
  }

  /** Flattens a pop's reply: the key, then the elements, or each member and its score. */
  public static Stream<RedisReply> leaves(RedisReply reply) {
    return reply instanceof RedisReply.Array array
        ? array.replies().stream().flatMap(BlockingCommands::leaves)
        : Stream.of(reply);
  }
}
