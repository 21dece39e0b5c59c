package io.raftwood.lua;

/** The target of jumps, which may be placed after they are emitted. */
final class Label {
  int pc;
}
