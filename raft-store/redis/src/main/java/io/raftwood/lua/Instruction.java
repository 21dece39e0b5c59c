package io.raftwood.lua;

/** One operation of the stack machine. Immutable once its function is compiled. */
@FunctionalInterface
interface Instruction {
  void execute(CallStack stack);
}
