package io.raftwood.lua;

/** A function written in Lua, with the variables that it captured. */
final class Closure implements LuaFunction {
  final Prototype prototype;
  final Cell[] upvalues;

  Closure(Prototype prototype, Cell[] upvalues) {
    this.prototype = prototype;
    this.upvalues = upvalues;
  }
}
