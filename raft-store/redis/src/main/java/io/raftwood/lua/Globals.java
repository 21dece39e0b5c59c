package io.raftwood.lua;

import java.util.Map;
import java.util.TreeMap;

/** The read-only global variables of a run: the shared libraries, and the run's own values. */
public final class Globals {
  private static final String SELF = "_G";
  private static final LuaTable METATABLE =
      new LuaTable(Budget.unlimited()).define("__index", Globals::indexMissing).freeze();

  private final LuaTable shared;
  private final Map<String, Object> own;

  /** Built only for a script that asks for {@code _G}. */
  private LuaTable table;

  public Globals(LuaTable shared, Map<String, Object> own) {
    this.shared = shared;
    this.own = own;
  }

  /** Freezes {@code table}, and makes it an error to read a field that it lacks. */
  public static LuaTable strict(LuaTable table) {
    table.setMetatable(METATABLE);
    return table.freeze();
  }

  Object get(String name, Budget budget) {
    Object value = own.get(name);
    if (value == null) {
      value = shared.get(name);
    }
    if (value != null) {
      return value;
    }
    if (!name.equals(SELF)) {
      throw LuaError.here(missing(name));
    }
    return table(budget);
  }

  void report(Census census) {
    own.values().forEach(census::add);
  }

  private LuaTable table(Budget budget) {
    if (table == null) {
      table = new LuaTable(budget);
      for (LuaTable.Entry e = shared.next(null); e != null; e = shared.next(e.key())) {
        table.put(e.key(), e.value());
      }
      new TreeMap<>(own).forEach(table::put);
      table.put(SELF, table);
      strict(table);
    }
    return table;
  }

  private static Object indexMissing(Arguments arguments) {
    if (!Values.isText(arguments.get(2))) {
      throw LuaError.inCaller(
          "Second argument to luaProtectedTableError must be a string or number");
    }
    throw LuaError.inCaller(missing(arguments.string(2)));
  }

  private static String missing(String name) {
    return "Script attempted to access nonexistent global variable '" + name + "'";
  }
}
