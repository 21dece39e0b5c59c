package io.raftwood.lua;

import java.util.List;

/** The arguments of a call of a host function, from position 1. Valid during the call only. */
public final class Arguments {
  /** How many arguments and results together a host function may have. */
  public static final int MAX_VALUES = 8000;

  private final CallStack stack;
  private final int first;
  private final int count;
  private final Variable function;

  Arguments(CallStack stack, int first, int count, Variable function) {
    this.stack = stack;
    this.first = first;
    this.count = count;
    this.function = function;
  }

  public Interpreter interpreter() {
    return stack.interpreter;
  }

  public Budget budget() {
    return stack.budget;
  }

  /** The host object that the embedder passed to the run. */
  public Object host() {
    return stack.interpreter.host();
  }

  public int count() {
    return count;
  }

  /** Nil beyond the last argument. */
  public Object get(int position) {
    return position <= count ? stack.get(first + position - 1) : null;
  }

  /** The arguments from a position on. */
  public Object[] from(int position) {
    return position > count ? Values.NONE : stack.copy(first + position - 1, first + count);
  }

  /** An argument that may be nil, but not missing. */
  public Object any(int position) {
    if (position > count) {
      throw error(position, "value expected");
    }
    return get(position);
  }

  public String string(int position) {
    String text = Values.toText(get(position), budget());
    if (text == null) {
      throw typeError(position, "string");
    }
    return text;
  }

  public String string(int position, String fallback) {
    return get(position) == null ? fallback : string(position);
  }

  public double number(int position) {
    Double number = Values.toNumber(get(position), budget());
    if (number == null) {
      throw typeError(position, "number");
    }
    return number;
  }

  public int integer(int position) {
    return (int) longInteger(position);
  }

  public int integer(int position, int fallback) {
    return get(position) == null ? fallback : integer(position);
  }

  public long longInteger(int position) {
    return Numbers.toLong(number(position));
  }

  public long longInteger(int position, long fallback) {
    return get(position) == null ? fallback : longInteger(position);
  }

  public LuaTable table(int position) {
    if (get(position) instanceof LuaTable table) {
      return table;
    }
    throw typeError(position, "table");
  }

  public LuaFunction function(int position) {
    if (get(position) instanceof LuaFunction value) {
      return value;
    }
    throw typeError(position, "function");
  }

  /** The index of a string argument among the options. */
  public int option(int position, String fallback, List<String> options) {
    String name = string(position, fallback);
    if (!options.contains(name)) {
      throw error(position, "invalid option '" + name + "'");
    }
    return options.indexOf(name);
  }

  public void check(boolean valid, int position, String problem) {
    if (!valid) {
      throw error(position, problem);
    }
  }

  public LuaError typeError(int position, String expected) {
    String actual = position > count ? "no value" : Values.typeName(get(position));
    return error(position, expected + " expected, got " + actual);
  }

  public LuaError error(int position, String problem) {
    int shown = function.isMethod() ? position - 1 : position;
    if (function.isMethod() && shown == 0) {
      return LuaError.inCaller("calling '" + function.name() + "' on bad self (" + problem + ")");
    }
    return LuaError.inCaller(
        "bad argument #" + shown + " to '" + function.name() + "' (" + problem + ")");
  }
}
