package io.raftwood.redis.machine.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisVersion;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.script.ScriptRun;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The host of {@code redis.call}: the command table, and the few connection commands that make
 * sense on a replica.
 *
 * @param mayWrite false for a read-only script
 */
record ScriptCalls(CommandContext context, boolean mayWrite) implements ScriptRun.Host {
  /** Outside of scripts, the Redis port handles these commands itself. */
  private static final Map<String, CommandSpec> OF_CONNECTION =
      Stream.of(
              keyless("time", 1, ScriptCalls::time),
              keyless("ping", -1, ScriptCalls::ping),
              keyless("echo", 2, (context, arguments) -> new RedisReply.Bulk(arguments.any())),
              keyless("select", 2, ScriptCalls::select))
          .collect(Collectors.toUnmodifiableMap(spec -> spec.form().name(), Function.identity()));

  /** Other commands of the port, whose replies would differ between replicas or mean nothing. */
  private static final Set<String> FORBIDDEN =
      Set.of(
          ("acl auth client command config discard exec hello info latency multi psubscribe"
                  + " punsubscribe quit reset role script slowlog ssubscribe subscribe sunsubscribe"
                  + " unsubscribe unwatch wait watch")
              .split(" ", 0));

  private static final RedisReply NOT_ALLOWED =
      RedisReply.Error.of("This Redis command is not allowed from script");

  private static CommandSpec keyless(String name, int arity, CommandSpec.Implementation code) {
    return CommandSpec.of(new CommandSignature(name, arity, false, 0, 0, 0), code);
  }

  @Override
  public RedisReply call(List<Bytes> arguments) {
    String name = Arguments.lower(arguments.get(0));
    Optional<CommandSpec> found = find(name, arguments);
    if (found.isEmpty()) {
      return FORBIDDEN.contains(name)
          ? NOT_ALLOWED
          : RedisReply.Error.of("Unknown Redis command called from script");
    }
    CommandSpec spec = found.get();
    if (!spec.form().takes(arguments.size())) {
      return RedisReply.Error.of("Wrong number of args calling Redis command from script");
    }
    if (spec.has(CommandFlag.NO_SCRIPT) || spec.level() > context.level()) {
      return NOT_ALLOWED;
    }
    if (spec.form().writes() && !mayWrite) {
      return RedisReply.Error.of("Write commands are not allowed from read-only scripts.");
    }
    return context.call(spec, arguments);
  }

  @Override
  public RedisVersion version() {
    return RedisVersion.at(context.level());
  }

  @Override
  public boolean knows(List<Bytes> arguments) {
    String name = Arguments.lower(arguments.get(0));
    return FORBIDDEN.contains(name) || find(name, arguments).isPresent();
  }

  /**
   * A command of a later level is unknown, as it is to the replicas of an earlier build. Those know
   * the listings, and do not allow them.
   */
  private Optional<CommandSpec> find(String name, List<Bytes> arguments) {
    return context
        .find(name, arguments)
        .filter(spec -> spec.level() <= context.level() || spec.has(CommandFlag.ALL_KEYS))
        .filter(spec -> !spec.has(CommandFlag.JSON) || context.knowsJson())
        .or(() -> Optional.ofNullable(OF_CONNECTION.get(name)));
  }

  private static RedisReply time(CommandContext context, Arguments arguments) {
    long millis = context.found().context().clock().nowMillis();
    return new RedisReply.Array(
        List.of(
            new RedisReply.Bulk(DecimalText.format(millis / 1000)),
            new RedisReply.Bulk(DecimalText.format(millis % 1000 * 1000))));
  }

  private static RedisReply ping(CommandContext context, Arguments arguments) {
    if (arguments.left() > 1) {
      throw arguments.wrongNumber();
    }
    return arguments.hasNext()
        ? new RedisReply.Bulk(arguments.any())
        : new RedisReply.Status("PONG");
  }

  private static RedisReply select(CommandContext context, Arguments arguments) {
    context.select(Arguments.database(arguments.any()));
    return RedisReply.OK;
  }
}
