package io.raftwood.lua;

/** A call in progress. Frames lie on the heap: recursion in Lua does not use Java's stack. */
final class Frame {
  final Frame caller;
  final int depth;

  /** Null for a host function. */
  final Closure closure;

  /** The stack slot of the function, where its results go. */
  final int resultSlot;

  /** How many results the caller wants, or {@link CallStack#ALL}. */
  final int wanted;

  Instruction[] code;
  int pc;

  /** The stack slot of the first local. The varargs lie right below it. */
  int base;

  int varargs;

  /** How many frames this one has replaced. They still count as levels of {@code error}. */
  int tailCalls;

  Frame(Frame caller, Closure closure, int resultSlot, int wanted) {
    this.caller = caller;
    this.depth = caller == null ? 1 : caller.depth + 1;
    this.closure = closure;
    this.resultSlot = resultSlot;
    this.wanted = wanted;
  }

  /** Reports the functions of {@code innermost}, which may be null, and of its callers. */
  static void report(Frame innermost, Census census) {
    for (Frame frame = innermost; frame != null; frame = frame.caller) {
      census.add(frame.closure);
    }
  }

  int line() {
    return closure.prototype.lines()[Math.max(pc - 1, 0)];
  }
}
