package io.raftwood.redis.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.lua.Budget;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Values;
import io.raftwood.lua.library.Sandbox;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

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
    try {
      Object result = Sandbox.run(script.chunk(), globals, budget, seed, this);
      return new LuaToReply(budget, resp3, maxReplyBytes).convert(result);
    } catch (LuaError e) {
      String origin = " script: " + script.sha().toHex() + ", on " + e.chunkName() + ":" + e.line();
      return LuaToReply.error(LuaToReply.line(message(e.value())) + origin + ".");
    }
  }

  private LuaTable strings(List<Bytes> values) {
    List<String> strings = new ArrayList<>(values.size());
    values.forEach(value -> strings.add(budget.string(Values.string(value.unsafeArray()))));
    return LuaTable.of(budget, strings);
  }

  private String message(Object error) {
    if (error instanceof LuaTable table) {
      String text = text(table.get("err"));
      return text == null ? "ERR unknown error" : text;
    }
    if (error instanceof Boolean) {
      return "ERR " + error;
    }
    String text = text(error);
    return "ERR " + (text == null ? Values.typeName(error) : text);
  }

  /** A string, or a number as {@code tostring} shows it; null for other values. */
  String text(Object value) {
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
