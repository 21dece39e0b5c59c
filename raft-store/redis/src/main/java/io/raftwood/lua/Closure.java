package io.raftwood.lua;

/** A function written in Lua, with the variables that it captured. */
final class Closure implements LuaFunction {
  private static final int BYTES = 48;
  private static final int UPVALUE_BYTES = 32;

  final Prototype prototype;
  final Cell[] upvalues;

  Closure(Prototype prototype, Cell[] upvalues) {
    this.prototype = prototype;
    this.upvalues = upvalues;
  }

  static long bytes(int upvalues) {
    return BYTES + (long) UPVALUE_BYTES * upvalues;
  }
}
