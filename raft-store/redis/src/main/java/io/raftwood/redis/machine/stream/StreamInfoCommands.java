package io.raftwood.redis.machine.stream;

import static io.raftwood.redis.machine.stream.StreamReplies.array;
import static io.raftwood.redis.machine.stream.StreamReplies.known;
import static io.raftwood.redis.machine.stream.StreamReplies.number;
import static io.raftwood.redis.machine.stream.StreamReplies.text;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.ConsumerGroup;
import io.raftwood.kv.object.FoundStream;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** {@code XINFO}. For one command. */
public final class StreamInfoCommands {
  public static final List<CommandSpec> ALL =
      List.of(
          subcommand("stream", -3, StreamInfoCommands::stream),
          subcommand("groups", 3, info -> info.eachGroup(info::group)),
          subcommand("consumers", 4, StreamInfoCommands::consumers));

  private static final long DEFAULT_COUNT = 10;

  /** Clients expect the figures of Redis' radix tree, whose leaves have so many entries. */
  private static final int ENTRIES_PER_LEAF = 100;

  private final Arguments arguments;
  private final Bytes key;
  private final FoundStream stream;
  private final StreamReplies replies;
  private final long nowMillis;

  /** A map that is being built. */
  private static final class Fields {
    private final List<RedisReply> parts = new ArrayList<>();

    Fields put(String name, RedisReply value) {
      parts.add(text(name));
      parts.add(value);
      return this;
    }

    RedisReply reply() {
      return new RedisReply.Shaped(RedisReply.Shape.MAP, parts);
    }
  }

  private StreamInfoCommands(CommandContext context, Arguments arguments) {
    this.arguments = arguments;
    this.key = arguments.key();
    this.stream =
        Streams.found(context, key)
            .orElseThrow(() -> new RefusedException(RedisErrors.NO_SUCH_KEY));
    this.replies = StreamReplies.ofRead(context);
    this.nowMillis = Streams.nowMillis(context);
  }

  private static CommandSpec subcommand(
      String name, int arity, Function<StreamInfoCommands, RedisReply> body) {
    return CommandSpec.of(
            new CommandSignature("xinfo|" + name, arity, false, 2, 2, 1),
            (context, arguments) -> body.apply(new StreamInfoCommands(context, arguments)))
        .with(CommandFlag.SHOWS_DELIVERIES);
  }

  private RedisReply stream() {
    long leaves = (stream.length() + ENTRIES_PER_LEAF - 1) / ENTRIES_PER_LEAF;
    Fields fields =
        new Fields()
            .put("length", number(stream.length()))
            .put("radix-tree-keys", number(leaves))
            .put("radix-tree-nodes", number(leaves + 1))
            .put("last-generated-id", text(stream.counters().lastId()))
            .put("max-deleted-entry-id", text(stream.counters().maxDeletedId()))
            .put("entries-added", number(stream.counters().entriesAdded()))
            .put("recorded-first-entry-id", text(stream.firstId()));
    if (!arguments.hasNext()) {
      fields.put("groups", number(stream.groupCount()));
      return fields.put("first-entry", end(false)).put("last-entry", end(true)).reply();
    }
    long count = countOfFull();
    fields.put("entries", entries(false, count));
    return fields.put("groups", eachGroup(group -> fullGroup(group, count))).reply();
  }

  /** {@code FULL [COUNT n]}. */
  private long countOfFull() {
    int left = arguments.left();
    if (!arguments.option().equals("full")
        || (left != 1 && (left != 3 || !arguments.option().equals("count")))) {
      throw Streams.wrongOptions(arguments);
    }
    long count = arguments.hasNext() ? arguments.number() : DEFAULT_COUNT;
    if (count == 0) {
      return Long.MAX_VALUE;
    }
    return count < 0 ? DEFAULT_COUNT : count;
  }

  private RedisReply.Array entries(boolean backward, long count) {
    return StreamCommands.entries(replies, stream, StreamId.MIN, StreamId.MAX, backward, count);
  }

  private RedisReply end(boolean last) {
    return entries(last, 1).replies().stream().findFirst().orElse(RedisReply.NIL);
  }

  private RedisReply eachGroup(Function<ConsumerGroup, RedisReply> described) {
    List<RedisReply> all = new ArrayList<>();
    stream.groups(Bytes.EMPTY, group -> all.add(described.apply(group)));
    return new RedisReply.Array(all);
  }

  private static RedisReply eachConsumer(
      ConsumerGroup group, Function<ConsumerGroup.Member, RedisReply> described) {
    List<RedisReply> all = new ArrayList<>();
    group.consumers(Bytes.EMPTY, consumer -> all.add(described.apply(consumer)));
    return new RedisReply.Array(all);
  }

  private Fields named(Bytes name) {
    return new Fields().put("name", replies.described(name));
  }

  private RedisReply group(ConsumerGroup group) {
    Fields fields =
        named(group.name())
            .put("consumers", number(group.consumerCount()))
            .put("pending", number(group.pendingCount()));
    return progress(fields, group).reply();
  }

  private Fields progress(Fields fields, ConsumerGroup group) {
    return fields
        .put("last-delivered-id", text(group.lastDelivered()))
        .put("entries-read", known(group.entriesRead()))
        .put("lag", known(stream.lag(group)));
  }

  private RedisReply fullGroup(ConsumerGroup group, long count) {
    List<RedisReply> pending = new ArrayList<>();
    group.pending(
        StreamId.MIN,
        entry ->
            pending.add(
                    array(
                        replies.id(entry.id()),
                        replies.name(entry.consumer()),
                        number(entry.deliveredMillis()),
                        number(entry.deliveries())))
                && pending.size() < count);
    return progress(named(group.name()), group)
        .put("pel-count", number(group.pendingCount()))
        .put("pending", new RedisReply.Array(pending))
        .put("consumers", eachConsumer(group, consumer -> fullConsumer(group, consumer, count)))
        .reply();
  }

  private RedisReply fullConsumer(ConsumerGroup group, ConsumerGroup.Member consumer, long count) {
    List<RedisReply> pending = new ArrayList<>();
    group.pending(
        consumer,
        StreamId.MIN,
        entry ->
            pending.add(
                    array(
                        replies.id(entry.id()),
                        number(entry.deliveredMillis()),
                        number(entry.deliveries())))
                && pending.size() < count);
    return named(consumer.name())
        .put("seen-time", number(consumer.seenMillis()))
        .put("pel-count", number(consumer.pendingCount()))
        .put("pending", new RedisReply.Array(pending))
        .reply();
  }

  private RedisReply consumers() {
    Bytes name = arguments.any();
    return eachConsumer(
        stream.group(name).orElseThrow(() -> Streams.noGroup(key, name)),
        consumer ->
            named(consumer.name())
                .put("pending", number(consumer.pendingCount()))
                .put("idle", number(Math.max(0, nowMillis - consumer.seenMillis())))
                .reply());
  }
}
