package io.raftwood.redis.machine.stream;

import static io.raftwood.redis.CommandFlag.ALLOWED_WHEN_FULL;
import static io.raftwood.redis.machine.stream.StreamReplies.number;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.ConsumerGroup;
import io.raftwood.kv.object.StoredGroup;
import io.raftwood.kv.object.StoredStream;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.redis.syntax.StreamArguments;
import java.util.List;
import java.util.Optional;

/** {@code XGROUP}. */
public final class StreamGroupCommands {
  public static final List<CommandSpec> ALL =
      List.of(
          subcommand("create", -5, StreamGroupCommands::create),
          subcommand("setid", -5, StreamGroupCommands::setId).with(ALLOWED_WHEN_FULL),
          subcommand("destroy", 4, StreamGroupCommands::destroy).with(ALLOWED_WHEN_FULL),
          subcommand("createconsumer", 5, StreamGroupCommands::createConsumer),
          subcommand("delconsumer", 5, StreamGroupCommands::deleteConsumer)
              .with(ALLOWED_WHEN_FULL));

  private static final RedisReply.Error NO_KEY =
      RedisReply.Error.of(
          "The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to"
              + " use the MKSTREAM option to create an empty stream automatically.");

  private static final RedisReply.Error TOO_MANY_PENDING =
      RedisReply.Error.of(
          "the consumer has more than %d pending entries: acknowledge or claim some first"
              .formatted(RedisLimits.KEYS_MAX));

  private StreamGroupCommands() {}

  private static CommandSpec subcommand(String name, int arity, CommandSpec.Implementation body) {
    return CommandSpec.of(new CommandSignature("xgroup|" + name, arity, true, 2, 2, 1), body);
  }

  /** What follows the ID in {@code CREATE} and {@code SETID}. */
  private record Options(int arguments, boolean makesStream, long entriesRead) {
    static Options read(Arguments arguments, boolean creates) {
      int count = arguments.left();
      boolean makesStream = false;
      long entriesRead = StreamPart.UNKNOWN;
      while (arguments.hasNext()) {
        String option = arguments.option();
        if (creates && option.equals("mkstream")) {
          makesStream = true;
        } else if (option.equals("entriesread") && arguments.hasNext()) {
          entriesRead =
              StreamArguments.atLeast(
                  -1, arguments.any(), "value for ENTRIESREAD must be positive or -1");
        } else {
          throw Streams.wrongOptions(arguments);
        }
      }
      return new Options(count, makesStream, entriesRead);
    }
  }

  private static RedisReply create(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    Bytes name = StreamArguments.name(arguments.any());
    Bytes from = arguments.any();
    Options options = Options.read(arguments, true);
    Optional<StoredStream> found =
        options.makesStream() ? Streams.stored(context, key) : Optional.of(stream(context, key));
    if (options.arguments() > 3) {
      throw Streams.wrongOptions(arguments);
    }
    StreamId id =
        StreamArguments.is(from, '$')
            ? found.map(stream -> stream.counters().lastId()).orElse(StreamId.MIN)
            : StreamArguments.id(from);
    StoredStream stream = found.orElseGet(() -> Streams.made(context, key));
    if (stream.group(name).isPresent()) {
      return new RedisReply.Error("BUSYGROUP", "Consumer Group name already exists");
    }
    stream.create(new StreamPart.Group(name, id, options.entriesRead()));
    stream.head().save(EventName.XGROUP_CREATE);
    return RedisReply.OK;
  }

  private static RedisReply setId(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    Bytes name = arguments.any();
    Bytes from = arguments.any();
    Options options = Options.read(arguments, false);
    StoredStream stream = stream(context, key);
    StoredGroup group = group(stream, key, name);
    if (options.arguments() > 2) {
      throw Streams.wrongOptions(arguments);
    }
    group.advance(
        StreamArguments.is(from, '$') ? stream.counters().lastId() : StreamArguments.bound(from, 0),
        options.entriesRead());
    stream.head().report(EventName.XGROUP_SETID);
    return RedisReply.OK;
  }

  private static RedisReply destroy(CommandContext context, Arguments arguments) {
    StoredStream stream = stream(context, arguments.key());
    Optional<ConsumerGroup> group = stream.group(arguments.any());
    if (group.isPresent()) {
      stream.destroy(group.get());
      stream.head().save(EventName.XGROUP_DESTROY);
    }
    return number(group.isPresent() ? 1 : 0);
  }

  private static RedisReply createConsumer(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    StoredStream stream = stream(context, key);
    StoredGroup group = group(stream, key, arguments.any());
    Bytes name = StreamArguments.name(arguments.any());
    if (group.consumer(name).isPresent()) {
      return number(0);
    }
    Streams.see(context, stream, group, name);
    return number(1);
  }

  private static RedisReply deleteConsumer(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    StoredStream stream = stream(context, key);
    StoredGroup group = group(stream, key, arguments.any());
    Optional<ConsumerGroup.Member> consumer = group.consumer(arguments.any());
    if (consumer.isEmpty()) {
      return number(0);
    }
    long pending = consumer.get().pendingCount();
    if (pending > RedisLimits.KEYS_MAX) {
      return TOO_MANY_PENDING;
    }
    Streams.chargePending(context, pending, consumer.get().name());
    group.remove(consumer.get());
    stream.head().report(EventName.XGROUP_DELCONSUMER);
    return number(pending);
  }

  private static StoredStream stream(CommandContext context, Bytes key) {
    return Streams.stored(context, key).orElseThrow(() -> new RefusedException(NO_KEY));
  }

  private static StoredGroup group(StoredStream stream, Bytes key, Bytes name) {
    return stream.storedGroup(name).orElseThrow(() -> Streams.noGroup(key, name));
  }
}
