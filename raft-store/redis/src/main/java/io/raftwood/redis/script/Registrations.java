package io.raftwood.redis.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.Feature;
import io.raftwood.lua.Arguments;
import io.raftwood.lua.Budget;
import io.raftwood.lua.Chunk;
import io.raftwood.lua.Globals;
import io.raftwood.lua.Interpreter;
import io.raftwood.lua.LuaFunction;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Values;
import io.raftwood.lua.library.Sandbox;
import io.raftwood.redis.RedisVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the top level of a library, and takes its calls of {@code redis.register_function}. The top
 * level sees no data, time or random numbers, so it does the same in each run. For one run.
 */
final class Registrations {
  private static final String CALL = "redis.register_function";
  private static final LuaTable NO_LIBRARIES = new LuaTable(Budget.unlimited()).freeze();

  /** The function that is about to be called; null while the library is being loaded. */
  private final String wanted;

  private final Map<String, LibraryFunction> functions = new LinkedHashMap<>();
  private Object callback;
  private boolean ended;

  /** The arguments of one registration. */
  private static final class Request {
    String name;
    Object callback;
    String description;
    int flags;
  }

  private Registrations(String wanted) {
    this.wanted = wanted;
  }

  /** An interpreter that has only the globals of a top level. */
  static Interpreter interpreter(RedisVersion version, Budget budget, long seed, Object host) {
    Map<String, Object> own = Map.of("redis", RedisLibrary.OF_TOP_LEVEL.get(version));
    return Sandbox.interpreter(new Globals(NO_LIBRARIES, own), budget, seed, host);
  }

  /** The functions that {@code library} registers. */
  static List<LibraryFunction> of(Chunk library, Budget budget) {
    Interpreter lua = interpreter(RedisVersion.at(Feature.FUNCTIONS.level()), budget, 0, null);
    return List.copyOf(new Registrations(null).run(lua, library).functions.values());
  }

  /** The callback of the function {@code name}. */
  static Object callback(Interpreter lua, Chunk library, String name) {
    return new Registrations(name).run(lua, library).callback;
  }

  private Registrations run(Interpreter lua, Chunk library) {
    lua.state(Registrations.class, () -> this);
    lua.run(library);
    ended = true;
    return this;
  }

  static Object register(Arguments arguments) {
    arguments.interpreter().state(Registrations.class, null).take(arguments);
    return RedisLibrary.NOTHING;
  }

  private void take(Arguments arguments) {
    require(arguments, !ended, CALL + " can only be called on FUNCTION LOAD command");
    require(
        arguments,
        arguments.count() == 1 || arguments.count() == 2,
        "wrong number of arguments to " + CALL);
    Request request = arguments.count() == 1 ? named(arguments) : positional(arguments);
    if (wanted == null) {
      add(arguments, request);
    } else if (wanted.equals(request.name)) {
      callback = request.callback;
    }
  }

  private void add(Arguments arguments, Request request) {
    require(arguments, Library.isName(request.name), Library.invalidName(request.name));
    LibraryFunction function =
        new LibraryFunction(
            request.name,
            Optional.ofNullable(request.description).map(text -> Bytes.wrap(Values.bytes(text))),
            request.flags);
    arguments.budget().allocate(function.weight());
    require(
        arguments,
        functions.putIfAbsent(LibraryFunction.folded(request.name), function) == null,
        "Function already exists in the library");
  }

  private static Request positional(Arguments arguments) {
    Request request = new Request();
    request.name =
        text(arguments, arguments.get(1), "first argument to " + CALL + " must be a string");
    request.callback = arguments.get(2);
    require(
        arguments,
        request.callback instanceof LuaFunction,
        "second argument to " + CALL + " must be a function");
    return request;
  }

  private static Request named(Arguments arguments) {
    if (!(arguments.get(1) instanceof LuaTable table)) {
      throw RedisLibrary.failure(
          arguments,
          "calling "
              + CALL
              + " with a single argument is only applicable to Lua table (representing named"
              + " arguments).");
    }
    Request request = new Request();
    for (LuaTable.Entry entry = table.next(null); entry != null; entry = table.next(entry.key())) {
      set(arguments, request, word(entry.key()), entry.value());
    }
    require(arguments, request.name != null, CALL + " must get a function name argument");
    require(arguments, request.callback != null, CALL + " must get a callback argument");
    return request;
  }

  private static void set(Arguments arguments, Request request, String key, Object value) {
    switch (key) {
      case "function_name" ->
          request.name =
              text(
                  arguments,
                  value,
                  "function_name argument given to " + CALL + " must be a string");
      case "description" ->
          request.description =
              text(arguments, value, "description argument given to " + CALL + " must be a string");
      case "callback" -> {
        require(
            arguments,
            value instanceof LuaFunction,
            "callback argument given to " + CALL + " must be a function");
        request.callback = value;
      }
      case "flags" -> request.flags = flags(arguments, value);
      default -> throw RedisLibrary.failure(arguments, "unknown argument given to " + CALL);
    }
  }

  private static int flags(Arguments arguments, Object value) {
    if (!(value instanceof LuaTable names)) {
      throw RedisLibrary.failure(
          arguments, "flags argument to " + CALL + " must be a table representing function flags");
    }
    int flags = 0;
    for (int at = 1; names.get(at) != null; at++) {
      arguments.budget().step(1);
      int bit = Script.FLAGS.indexOf(word(names.get(at)));
      require(arguments, bit >= 0, "unknown flag given");
      flags |= 1 << bit;
    }
    return flags;
  }

  private static String word(Object value) {
    return value instanceof String text ? text.toLowerCase(Locale.ROOT) : "";
  }

  private static String text(Arguments arguments, Object value, String otherwise) {
    String text = ScriptRun.text(arguments.budget(), value);
    require(arguments, text != null, otherwise);
    return text;
  }

  private static void require(Arguments arguments, boolean holds, String otherwise) {
    if (!holds) {
      throw RedisLibrary.failure(arguments, otherwise);
    }
  }
}
