package io.raftwood.lua;

/** A value of the type function. */
public sealed interface LuaFunction permits Closure, HostFunction {}
