package io.raftwood.lua.library;

import io.raftwood.lua.Budget;
import io.raftwood.lua.Chunk;
import io.raftwood.lua.Globals;
import io.raftwood.lua.Interpreter;
import io.raftwood.lua.LuaTable;
import java.util.Map;

/**
 * Runs chunks with the libraries. These are frozen and shared, so a run sets up next to nothing.
 */
public final class Sandbox {
  private static final LuaTable LIBRARIES = libraries();
  private static final LuaTable STRING_METATABLE = stringMetatable();

  private Sandbox() {}

  /**
   * Runs a chunk, and returns its first result. Whatever a host function throws but a {@link
   * LuaError} ends the run and is passed on.
   *
   * @param globals the variables that the chunk sees beside the libraries
   * @param seed of {@code math.random}
   * @param host what host functions get from {@link Arguments#host()}
   * @throws LuaError if the chunk raises an error and does not catch it
   * @throws LimitExceededException if it uses up the budget
   */
  public static Object run(
      Chunk chunk, Map<String, Object> globals, Budget budget, long seed, Object host) {
    return interpreter(withLibraries(globals), budget, seed, host).run(chunk);
  }

  /** For a run in several steps, or without the libraries. */
  public static Interpreter interpreter(Globals globals, Budget budget, long seed, Object host) {
    return new Interpreter(globals, STRING_METATABLE, budget, seed, host);
  }

  public static Globals withLibraries(Map<String, Object> own) {
    return new Globals(LIBRARIES, own);
  }

  private static LuaTable libraries() {
    Budget budget = Budget.unlimited();
    LuaTable globals = BaseLibrary.create(budget);
    globals.put("coroutine", CoroutineLibrary.create(budget).freeze());
    globals.put("string", StringLibrary.create(budget).freeze());
    globals.put("table", TableLibrary.create(budget).freeze());
    globals.put("math", MathLibrary.create(budget).freeze());
    globals.put("bit", BitLibrary.create(budget).freeze());
    globals.put("struct", StructLibrary.create(budget).freeze());
    globals.put("cjson", JsonLibrary.create(budget).freeze());
    globals.put("cmsgpack", MessagePackLibrary.create(budget).freeze());
    return globals.freeze();
  }

  private static LuaTable stringMetatable() {
    LuaTable metatable = new LuaTable(Budget.unlimited());
    metatable.put("__index", LIBRARIES.get("string"));
    return metatable.freeze();
  }
}
