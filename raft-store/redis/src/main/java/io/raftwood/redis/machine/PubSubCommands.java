package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Message;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.level.Feature;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.AbortedException;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.pubsub.KeyspaceNotifications;
import io.raftwood.redis.pubsub.Topic;
import io.raftwood.redis.pubsub.Topic.Kind;
import io.raftwood.redis.pubsub.machine.FoundSubscriptions;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * {@code PUBLISH}, {@code SPUBLISH} and {@code PUBSUB}. Every group knows all subscriptions, so a
 * channel is no key: a message belongs to the group of its transaction or script, else to the
 * first.
 */
final class PubSubCommands {
  static final List<CommandSpec> ALL =
      List.of(
          publishing("publish", Kind.CHANNEL),
          publishing("spublish", Kind.SHARD),
          reading("channels", -2, (context, all) -> channels(context, all, Kind.CHANNEL)),
          reading("shardchannels", -2, (context, all) -> channels(context, all, Kind.SHARD)),
          reading("numsub", -2, (context, all) -> subscribers(context, all, Kind.CHANNEL)),
          reading("shardnumsub", -2, (context, all) -> subscribers(context, all, Kind.SHARD)),
          reading(
              "numpat",
              2,
              (context, all) ->
                  new RedisReply.Number(found(context).patterns(context.channels()))));

  private static final long MESSAGE_OVERHEAD = 64;

  private PubSubCommands() {}

  private static CommandSpec publishing(String name, Kind kind) {
    return CommandSpec.of(
            new CommandSignature(name, 3, true, 0, 0, 0),
            (context, arguments) -> publish(context, kind, arguments.any(), arguments.any()))
        .with(CommandFlag.PUBLISHES, CommandFlag.ALLOWED_WHEN_FULL, CommandFlag.NO_DATABASE)
        .withKeys(arguments -> {
          check(new Topic(kind, arguments.get(1)), arguments.get(2));
          return List.of();
        });
  }

  private static CommandSpec reading(String name, int arity, CommandSpec.Implementation code) {
    return CommandSpec.of(new CommandSignature("pubsub|" + name, arity, false, 0, 0, 0), code)
        .with(CommandFlag.NO_DATABASE);
  }

  private static Topic check(Topic channel, Bytes payload) {
    if (payload.length() > Message.PAYLOAD_BYTES_MAX) {
      throw RedisSyntaxException.of(
          "a message has at most %d bytes, not %d"
              .formatted(Message.PAYLOAD_BYTES_MAX, payload.length()));
    }
    return channel.checked();
  }

  /** Channels belong to no database. */
  private static FoundSubscriptions found(CommandContext context) {
    return new FoundSubscriptions(context.found(0).context().view());
  }

  private static RedisReply publish(CommandContext context, Kind kind, Bytes name, Bytes payload) {
    Topic channel = check(new Topic(kind, name), payload);
    KeyspaceNotifications.databaseOf(name).ifPresent(context::requireAllowed);
    if (!context.channels().contains(name, context.account()::steps)) {
      throw new RedisSyntaxException(RedisErrors.FORBIDDEN_CHANNEL);
    }
    ApplyContext group = context.stored(0).context();
    if (!group.budget().takeMessage(MESSAGE_OVERHEAD + name.length() + payload.length())) {
      throw new AbortedException(RedisErrors.CROWDED);
    }
    FoundSubscriptions found = found(context);
    long receivers =
        found.subscribers(channel)
            + (kind == Kind.SHARD ? 0 : found.patternSubscribers(name, context.account()));
    Message.Scope scope = kind == Kind.SHARD ? Message.Scope.SHARDED : Message.Scope.PLAIN;
    if (!context.hasDefect(TestFault.DROP_MESSAGE)) {
      group.changes().message(scope, origin(context).bits(), name, payload);
    }
    return new RedisReply.Number(receivers);
  }

  /** Every connection starts in database 0, so only another one tells whose message it is. */
  private static DatabaseSet origin(CommandContext context) {
    if (!Feature.PRIVATE_MESSAGES.isEnabledAt(context.level())) {
      return DatabaseSet.NONE;
    }
    return context.database() == 0 ? context.allowed() : DatabaseSet.of(context.database());
  }

  private static RedisReply channels(CommandContext context, Arguments arguments, Kind kind) {
    if (arguments.left() > 1) {
      throw RedisSyntaxException.of(
          "unknown subcommand or wrong number of arguments for '%s'. Try PUBSUB HELP."
              .formatted(kind == Kind.SHARD ? "shardchannels" : "channels"));
    }
    Optional<GlobPattern> pattern = arguments.rest().stream().findFirst().map(GlobPattern::new);
    WorkLimit limit = limit(context);
    Map<Bytes, RedisReply> names = new TreeMap<>();
    found(context)
        .channels(
            kind,
            pattern.map(GlobPattern::prefix).orElse(Bytes.EMPTY),
            name -> {
              limit.look();
              if (isVisible(context, name)
                  && (pattern.isEmpty()
                      || Topic.matches(pattern.get(), name, context.account()::steps))) {
                names.computeIfAbsent(name, limit::reply);
              }
            });
    return new RedisReply.Array(List.copyOf(names.values()));
  }

  private static RedisReply subscribers(CommandContext context, Arguments arguments, Kind kind) {
    Arguments.requireKeys(arguments.left());
    FoundSubscriptions found = found(context);
    WorkLimit limit = limit(context);
    List<RedisReply> replies = new ArrayList<>();
    for (Bytes name : arguments.rest()) {
      replies.add(limit.reply(name));
      boolean visible = isVisible(context, name);
      replies.add(new RedisReply.Number(visible ? found.subscribers(new Topic(kind, name)) : 0));
    }
    return new RedisReply.Array(replies);
  }

  private static boolean isVisible(CommandContext context, Bytes channel) {
    return KeyspaceNotifications.isVisible(channel, context.allowed())
        && context.channels().contains(channel, context.account()::steps);
  }

  private static WorkLimit limit(CommandContext context) {
    QueryContext reads = context.found(0).context();
    return context.mode() == Invocation.Mode.BRIEF
        ? WorkLimit.brief(reads)
        : WorkLimit.whole(reads);
  }
}
