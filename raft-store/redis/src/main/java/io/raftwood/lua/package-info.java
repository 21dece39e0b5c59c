/**
 * The language Lua 5.1: values, compiler and interpreter.
 *
 * <p>A run depends on its source, globals and seed alone, and so do its counts of steps and bytes:
 * both are part of the log's format. Nothing here knows of Redis' commands or of Raft. The
 * libraries and the entry point for a run are in {@code io.raftwood.lua.library}.
 */
package io.raftwood.lua;
