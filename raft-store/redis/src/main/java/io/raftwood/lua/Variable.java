package io.raftwood.lua;

/**
 * Where an operand came from, for error messages.
 *
 * @param kind "local", "global", "field", "upvalue" or "method"; null if it has no name in the
 *     source
 */
record Variable(String kind, String name) {
  static final Variable UNKNOWN = new Variable(null, "?");
  static final Variable ITERATOR = new Variable(null, "(for generator)");

  boolean isMethod() {
    return "method".equals(kind);
  }

  LuaError typeError(String operation, Object value) {
    String type = "a " + Values.typeName(value) + " value";
    String operand = kind == null ? type : kind + " '" + name + "' (" + type + ")";
    return LuaError.here("attempt to " + operation + " " + operand);
  }
}
