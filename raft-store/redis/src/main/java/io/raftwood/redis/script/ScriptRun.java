package io.raftwood.redis.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.lua.Budget;
import io.raftwood.lua.Chunk;
import io.raftwood.lua.Globals;
import io.raftwood.lua.Interpreter;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Values;
import io.raftwood.lua.library.Sandbox;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** One execution of a script. For one thread. */
public final class ScriptRun {
  private final Host host;
  private final Budget budget;
  private final long maxReplyBytes;
  private boolean resp3;

  /** The commands that a script can call. Any exception ends the script, past {@code pcall}. */
  public interface Host {
    /** Runs a command; {@code arguments} have its name first. */
    RedisReply call(List<Bytes> arguments);

    /** Whether there is such a command. */
    boolean knows(List<Bytes> arguments);

    RedisVersion version();
  }

  /** A run that charges its steps and allocations to {@code budget}. */
  public ScriptRun(Host host, Budget budget, long maxReplyBytes) {
    this.maxReplyBytes = maxReplyBytes;
    this.host = host;
    this.budget = budget;
  }

  /**
   * Runs {@code script}. An error that it raises becomes the reply.
   *
   * @param seed for {@code math.random}
   * @throws io.raftwood.lua.LimitExceededException when the budget is spent
   * @throws ReplyTooLongException when what it returns cannot be sent
   */
  public RedisReply run(Script script, List<Bytes> keys, List<Bytes> arguments, long seed) {
    Map<String, Object> globals =
        Map.of(
            "KEYS",
            strings(keys),
            "ARGV",
            strings(arguments),
            "redis",
            RedisLibrary.TABLES.get(host.version()));
    return reply(
        () -> Sandbox.run(script.chunk(), globals, budget, seed, this), () -> script.sha().toHex());
  }

  /** Like {@link #run}, for the top level of {@code library} and then one of its functions. */
  public RedisReply call(
      Chunk library, String function, List<Bytes> keys, List<Bytes> arguments, long seed) {
    Interpreter lua = Registrations.interpreter(host.version(), budget, seed, this);
    Globals globals =
        Sandbox.withLibraries(Map.of("redis", RedisLibrary.OF_FUNCTIONS.get(host.version())));
    return reply(
        () ->
            lua.run(
                globals,
                Registrations.callback(lua, library, function),
                strings(keys),
                strings(arguments)),
        () -> function);
  }

  private RedisReply reply(Supplier<Object> run, Supplier<String> name) {
    try {
      Object result = run.get();
      return new LuaToReply(budget, resp3, maxReplyBytes).convert(result);
    } catch (LuaError e) {
      String origin = " script: " + name.get() + ", on " + e.chunkName() + ":" + e.line();
      return LuaToReply.error(LuaToReply.line(message(budget, e.value())) + origin + ".");
    }
  }

  private LuaTable strings(List<Bytes> values) {
    List<String> strings = new ArrayList<>(values.size());
    values.forEach(value -> strings.add(budget.string(Values.string(value.unsafeArray()))));
    return LuaTable.of(budget, strings);
  }

  static String message(Budget budget, Object error) {
    if (error instanceof LuaTable table) {
      String text = text(budget, table.get("err"));
      return text == null ? "ERR unknown error" : text;
    }
    if (error instanceof Boolean) {
      return "ERR " + error;
    }
    String text = text(budget, error);
    return "ERR " + (text == null ? Values.typeName(error) : text);
  }

  /** A string, or a number as {@code tostring} shows it; null for other values. */
  static String text(Budget budget, Object value) {
    if (value instanceof Double number) {
      return budget.format(number, 14);
    }
    return value instanceof String string ? string : null;
  }

  Host host() {
    return host;
  }

  /** Whether the script has chosen RESP3 for the replies that it gets and gives. */
  boolean isResp3() {
    return resp3;
  }

  void useResp3(boolean chosen) {
    resp3 = chosen;
  }
}
