package io.raftwood.redis.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.lua.Arguments;
import io.raftwood.lua.Budget;
import io.raftwood.lua.Globals;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Numbers;
import io.raftwood.lua.Values;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The global {@code redis} of scripts. What its functions charge is part of the log's format. */
final class RedisLibrary {
  static final Object[] NOTHING = {};
  static final Map<RedisVersion, LuaTable> TABLES = byVersion(version -> table(version).freeze());

  /** Functions lack the debugger, and what only scripts of Redis 3 needed. */
  static final Map<RedisVersion, LuaTable> OF_FUNCTIONS =
      byVersion(version ->
          only(version, name -> !name.matches("replicate_commands|breakpoint|debug")).freeze());

  /** For the top level of a library. */
  static final Map<RedisVersion, LuaTable> OF_TOP_LEVEL =
      byVersion(version ->
          Globals.strict(
              only(version, name -> name.matches("log|LOG_.*|REDIS_VERSION.*"))
                  .define("register_function", Registrations::register)));

  private static final Logger LOG = LoggerFactory.getLogger(RedisLibrary.class);
  private static final int CALL_STEPS = 20;
  private static final int ARGUMENT_STEPS = 5;
  private static final int BYTES_PER_STEP = 16;
  private static final int HIGHEST_LOG_LEVEL = 3;
  private static final int REPL_ALL = 3;
  private static final String WRONG_ARGUMENTS = "wrong number or type of arguments";
  private static final String NO_COMMAND =
      "Please specify at least one argument for this redis lib call";

  private RedisLibrary() {}

  private static Map<RedisVersion, LuaTable> byVersion(Function<RedisVersion, LuaTable> table) {
    return Stream.of(RedisVersion.values())
        .collect(Collectors.toUnmodifiableMap(version -> version, table));
  }

  private static LuaTable only(RedisVersion version, Predicate<String> wanted) {
    LuaTable all = table(version);
    LuaTable some = new LuaTable(Budget.unlimited());
    for (LuaTable.Entry entry = all.next(null); entry != null; entry = all.next(entry.key())) {
      if (wanted.test((String) entry.key())) {
        some.put(entry.key(), entry.value());
      }
    }
    return some;
  }

  private static LuaTable table(RedisVersion version) {
    LuaTable redis =
        new LuaTable(Budget.unlimited())
            .define("call", arguments -> call(arguments, true))
            .define("pcall", arguments -> call(arguments, false))
            .define("error_reply", RedisLibrary::errorReply)
            .define("status_reply", RedisLibrary::statusReply)
            .define("sha1hex", RedisLibrary::sha1hex)
            .define("log", RedisLibrary::log)
            .define("setresp", RedisLibrary::setResp)
            .define("set_repl", RedisLibrary::setRepl)
            .define("acl_check_cmd", RedisLibrary::checkCommand)
            .define("replicate_commands", arguments -> true)
            .define("breakpoint", arguments -> false)
            .define("debug", arguments -> NOTHING);
    List<String> levels = List.of("LOG_DEBUG", "LOG_VERBOSE", "LOG_NOTICE", "LOG_WARNING");
    List<String> targets = List.of("REPL_NONE", "REPL_AOF", "REPL_REPLICA", "REPL_ALL");
    for (int i = 0; i < levels.size(); i++) {
      redis.put(levels.get(i), (double) i);
      redis.put(targets.get(i), (double) i);
    }
    redis.put("REPL_SLAVE", redis.get("REPL_REPLICA"));
    redis.put("REDIS_VERSION", version.text());
    redis.put("REDIS_VERSION_NUM", (double) version.number());
    return redis;
  }

  private static ScriptRun run(Arguments arguments) {
    return (ScriptRun) arguments.host();
  }

  private static Object call(Arguments arguments, boolean raises) {
    List<Bytes> command;
    try {
      command = command(arguments);
    } catch (LuaError e) {
      if (raises) {
        throw e;
      }
      return e.value();
    }
    RedisReply reply = run(arguments).host().call(command);
    Object value = reply.dispatch(new ReplyToLua(arguments.budget(), run(arguments).isResp3()));
    if (raises && reply instanceof RedisReply.Error) {
      throw new LuaError(value);
    }
    return value;
  }

  private static List<Bytes> command(Arguments arguments) {
    Budget budget = arguments.budget();
    budget.step(CALL_STEPS);
    if (arguments.count() == 0) {
      throw failure(arguments, NO_COMMAND);
    }
    List<Bytes> command = new ArrayList<>(arguments.count());
    long bytes = 0;
    for (int position = 1; position <= arguments.count(); position++) {
      Object value = arguments.get(position);
      // With all its digits: tostring would round a score.
      Object text = value instanceof Double number ? budget.format(number, 17) : value;
      if (!(text instanceof String string)) {
        throw failure(arguments, "Lua redis lib command arguments must be strings or integers");
      }
      // Before the copy: one string can be passed many times.
      bytes += string.length();
      if (bytes > RedisLimits.CALL_BYTES_MAX) {
        throw failure(arguments, "a command has at most " + RedisLimits.CALL_BYTES_MAX + " bytes");
      }
      budget.step(ARGUMENT_STEPS + string.length() / BYTES_PER_STEP);
      command.add(Bytes.wrap(Values.bytes(string)));
    }
    return command;
  }

  /** A user who may run a script has the roles for every command that it can call. */
  private static Object checkCommand(Arguments arguments) {
    if (!run(arguments).host().knows(command(arguments))) {
      throw failure(arguments, "Invalid command passed to redis.acl_check_cmd()");
    }
    return true;
  }

  /**
   * The text up to the first space is the error's code; without a space the code is {@code ERR}.
   */
  private static Object errorReply(Arguments arguments) {
    if (arguments.count() != 1 || !(arguments.get(1) instanceof String given)) {
      return errorTable(arguments, WRONG_ARGUMENTS);
    }
    arguments.budget().step(given.length() / BYTES_PER_STEP);
    String text = LuaToReply.line(given.startsWith("-") ? given.substring(1) : given);
    int space = text.indexOf(' ');
    String code = space < 0 ? "ERR" : text.substring(0, space);
    String line = code + " " + withoutOuterLineBreaks(text.substring(space + 1));
    return ReplyToLua.table(arguments.budget(), "err", arguments.budget().string(line));
  }

  private static String withoutOuterLineBreaks(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && "\r\n".indexOf(text.charAt(from)) >= 0) {
      from++;
    }
    while (from < to && "\r\n".indexOf(text.charAt(to - 1)) >= 0) {
      to--;
    }
    return text.substring(from, to);
  }

  private static Object statusReply(Arguments arguments) {
    return arguments.count() == 1 && arguments.get(1) instanceof String text
        ? ReplyToLua.table(arguments.budget(), "ok", text)
        : errorTable(arguments, WRONG_ARGUMENTS);
  }

  private static Object sha1hex(Arguments arguments) {
    if (arguments.count() != 1) {
      throw failure(arguments, "wrong number of arguments");
    }
    String given = ScriptRun.text(arguments.budget(), arguments.get(1));
    String text = given == null ? "" : given;
    arguments.budget().step(CALL_STEPS + text.length() / BYTES_PER_STEP);
    return arguments.budget().string(Script.sha1(Bytes.wrap(Values.bytes(text))).toHex());
  }

  /** At the level debug only: every replica runs the script, and again when it replays its log. */
  private static Object log(Arguments arguments) {
    if (arguments.count() < 2) {
      throw failure(arguments, "redis.log() requires two arguments or more.");
    }
    Double level = number(arguments);
    if (level == null) {
      throw failure(arguments, "First argument must be a number (log level).");
    }
    if (!(level > -1 && level < HIGHEST_LOG_LEVEL + 1)) {
      throw failure(arguments, "Invalid debug level.");
    }
    List<String> parts = new ArrayList<>();
    for (int position = 2; position <= arguments.count(); position++) {
      String text = ScriptRun.text(arguments.budget(), arguments.get(position));
      if (text != null) {
        arguments.budget().step(CALL_STEPS + text.length());
        parts.add(text);
      }
    }
    if (LOG.isDebugEnabled()) {
      String line = LuaToReply.line(String.join(" ", parts)).replaceAll("\\p{Cntrl}", " ");
      LOG.debug("script: {}", Bytes.wrap(Values.bytes(line)).toUtf8());
    }
    return NOTHING;
  }

  private static Object setResp(Arguments arguments) {
    if (arguments.count() != 1) {
      throw failure(arguments, "redis.setresp() requires one argument.");
    }
    Double version = number(arguments);
    if (version == null || version.intValue() != 2 && version.intValue() != 3) {
      throw failure(arguments, "RESP version must be 2 or 3.");
    }
    run(arguments).useResp3(version.intValue() == 3);
    return NOTHING;
  }

  /** Checked and ignored: every replica makes every write. */
  private static Object setRepl(Arguments arguments) {
    if (arguments.count() != 1) {
      throw failure(arguments, "redis.set_repl() requires two arguments.");
    }
    Double targets = number(arguments);
    if (targets != null && (targets.intValue() & ~REPL_ALL) != 0) {
      throw failure(
          arguments,
          "Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
    }
    return NOTHING;
  }

  /** The first argument as {@code tonumber} reads it; null if it is no number. */
  private static Double number(Arguments arguments) {
    if (arguments.get(1) instanceof String text) {
      arguments.budget().step(text.length());
      return Numbers.parse(text);
    }
    return arguments.get(1) instanceof Double number ? number : null;
  }

  private static LuaTable errorTable(Arguments arguments, String message) {
    return ReplyToLua.table(arguments.budget(), "err", "ERR " + message);
  }

  static LuaError failure(Arguments arguments, String message) {
    return new LuaError(errorTable(arguments, message));
  }
}
