package io.raftwood.redis.machine.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.Feature;
import io.raftwood.lua.Values;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.AbortedException;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.machine.script.StoredLibraries.Callee;
import io.raftwood.redis.script.Library;
import io.raftwood.redis.script.Script;
import io.raftwood.redis.syntax.Arguments;
import java.util.List;

/** {@code FCALL} and {@code FCALL_RO}. */
public final class FunctionCalls {
  public static final List<CommandSpec> ALL =
      List.of(calling("fcall", true), calling("fcall_ro", false));

  /**
   * While all libraries compile to no more than this, half of the smallest cache, they stay
   * compiled unless scripts displace them, which pay for compiling. So calls do not.
   */
  private static final long RESIDENT_BYTES = 8 << 20;

  /** Sets a library's key in the cache apart from that of a script with the same text. */
  private static final Bytes LIBRARY_MARK = Bytes.of(1);

  private static final RedisReply.Error NOT_FOUND = RedisReply.Error.of("Function not found");

  private FunctionCalls() {}

  private static CommandSpec calling(String name, boolean writes) {
    return ScriptingCommands.running(
            name, writes, (context, arguments) -> call(context, arguments, writes))
        .withKeys(FunctionCalls::keys)
        .since(Feature.FUNCTIONS.level());
  }

  private static List<Bytes> keys(List<Bytes> arguments) {
    if (arguments.get(1).length() > Library.NAME_BYTES_MAX) {
      throw new RedisSyntaxException(NOT_FOUND);
    }
    if (RedisNumbers.whole(arguments.get(2)).isEmpty()) {
      throw RedisSyntaxException.of("Bad number of keys provided");
    }
    return ScriptingCommands.declaredKeys(arguments);
  }

  private static RedisReply call(CommandContext context, Arguments arguments, boolean writes) {
    StoredLibraries stored = StoredLibraries.of(context);
    Callee callee =
        stored
            .callee(Values.string(arguments.any().unsafeArray()))
            .orElseThrow(() -> new RefusedException(NOT_FOUND));
    if (!writes && !callee.readOnly()) {
      return ScriptingCommands.WRITE_FLAG;
    }
    Bytes key = callee.sha().concat(LIBRARY_MARK);
    Script library =
        ScriptingCommands.compiled(
            context,
            key,
            callee.textBytes(),
            stored.totals().compiledBytes() > RESIDENT_BYTES,
            cache -> cache.compileLibrary(key, () -> text(context, stored, callee)));
    return ScriptingCommands.run(
        context,
        arguments,
        !callee.readOnly(),
        (run, keys, rest) -> run.call(library.chunk(), callee.name(), keys, rest, context.seed()));
  }

  /** No account has been charged for compiling, so it is kept off an I/O thread here. */
  private static Bytes text(CommandContext context, StoredLibraries stored, Callee callee) {
    if (context.mode() == Invocation.Mode.BRIEF) {
      throw new AbortedException(RedisErrors.LONG);
    }
    return stored.peekText(callee.library());
  }
}
