package io.raftwood.lua;

import java.util.List;

/** A function written in Java. It counts its own work in {@link Arguments#budget()}. */
@FunctionalInterface
public non-sealed interface HostFunction extends LuaFunction {
  /** Returns one value, or an {@code Object[]} for none or several. */
  Object call(Arguments arguments);

  /**
   * The Lua values that it keeps between calls. One that is missing here escapes the memory limit.
   */
  default List<Object> captured() {
    return List.of();
  }
}
