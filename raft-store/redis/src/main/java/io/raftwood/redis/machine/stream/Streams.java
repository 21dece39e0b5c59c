package io.raftwood.redis.machine.stream;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.FoundStream;
import io.raftwood.kv.object.StoredGroup;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.object.StoredStream;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.machine.command.StoredNames;
import io.raftwood.redis.syntax.Arguments;
import java.util.Locale;
import java.util.Optional;

/** Lookup of streams and their consumer groups; a key of another type is refused. */
public final class Streams {
  /** The batch size of a pending entry's rows, in addition to its consumer's name. */
  private static final int PENDING_COST = 600;

  private Streams() {}

  public static Optional<FoundStream> found(CommandContext context, Bytes key) {
    return context.found().object(key, ObjectType.STREAM).map(FoundStream::of);
  }

  static Optional<StoredStream> stored(CommandContext context, Bytes key) {
    StoredNames names = context.stored();
    StoredObject object = names.object(key, ObjectType.STREAM);
    return object.found().map(found -> new StoredStream(names.context(), object));
  }

  /** Creates a stream; {@code key} must not exist. */
  static StoredStream made(CommandContext context, Bytes key) {
    StoredNames names = context.stored();
    return new StoredStream(names.context(), names.made(key, ObjectType.STREAM));
  }

  /** Replicated time; in a read, the leader's clock if that is known. */
  static long nowMillis(CommandContext context) {
    return context.found().context().clock().nowMillis();
  }

  /** Updates the seen time of {@code consumer}, creating the consumer if it is new. */
  static void see(CommandContext context, StoredStream stream, StoredGroup group, Bytes consumer) {
    if (group.see(consumer, nowMillis(context))) {
      stream.head().report(EventName.XGROUP_CREATECONSUMER);
    }
  }

  /** Takes from the log entry's budget for {@code count} pending entries that are changed. */
  static void chargePending(CommandContext context, long count, Bytes consumer) {
    context.stored().context().budget().take(count * (PENDING_COST + 2L * consumer.length()));
  }

  /** The error of a command that does not distinguish a missing key from a missing group. */
  static RefusedException noKeyOrGroup(Bytes key, Bytes group, String ending) {
    return noGroup(
        "No such key '%s' or consumer group '%s'%s"
            .formatted(Arguments.shown(key), Arguments.shown(group), ending));
  }

  /** The error for a stream that lacks the group. */
  static RefusedException noGroup(Bytes key, Bytes group) {
    return noGroup(
        "No such consumer group '%s' for key name '%s'"
            .formatted(Arguments.shown(group), Arguments.shown(key)));
  }

  private static RefusedException noGroup(String message) {
    return new RefusedException(new RedisReply.Error("NOGROUP", message));
  }

  /** The error for invalid options of a subcommand. */
  static RedisSyntaxException wrongOptions(Arguments arguments) {
    String command = arguments.name().substring(0, arguments.name().indexOf('|'));
    return RedisSyntaxException.of(
        "unknown subcommand or wrong number of arguments for '%s'. Try %s HELP."
            .formatted(arguments.subcommandAsSent(), command.toUpperCase(Locale.ROOT)));
  }
}
