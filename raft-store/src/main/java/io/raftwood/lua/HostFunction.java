package io.raftwood.lua;

/** A function written in Java. It counts its own work in {@link Arguments#budget()}. */
@FunctionalInterface
public non-sealed interface HostFunction extends LuaFunction {
  /** Returns one value, or an {@code Object[]} for none or several. */
  Object call(Arguments arguments);
}
