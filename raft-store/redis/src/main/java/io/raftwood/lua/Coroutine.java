package io.raftwood.lua;

/** A value of the type thread. It is a stack on the heap, and no thread of Java. */
public final class Coroutine {
  private static final int BYTES = 128;

  /** The states that {@code coroutine.status} names. */
  public enum Status {
    SUSPENDED,
    RUNNING,
    NORMAL,
    DEAD
  }

  private final Closure body;
  final CallStack stack;
  Status status = Status.SUSPENDED;

  /**
   * The interpreter's nesting when it was resumed. Deeper, Java frames would be in a yield's way.
   */
  int nesting;

  private Frame yieldFrame;
  private Object[] yielded = Values.NONE;

  /** A coroutine whose body is the first argument. */
  public Coroutine(Arguments arguments) {
    if (!(arguments.get(1) instanceof Closure closure)) {
      throw arguments.error(1, "Lua function expected");
    }
    arguments.budget().allocate(BYTES);
    body = closure;
    stack = new CallStack(arguments.interpreter());
  }

  public Status status() {
    return status;
  }

  /** Runs until the body yields or returns, and returns the values that it passed. */
  Object[] run(Object[] arguments) {
    Frame resumed = yieldFrame;
    yieldFrame = null;
    if (resumed == null) {
      stack.call(stack.pushCall(body, arguments), CallStack.ALL, Variable.UNKNOWN);
    } else {
      stack.frame = resumed;
      stack.returnFromHost(arguments);
    }
    stack.runUntil(null);
    return yieldFrame == null ? stack.popFrom(0) : yielded;
  }

  /** Puts the frames aside, which ends {@link #run} as if the body had returned. */
  void suspend(Object[] values) {
    yielded = values;
    yieldFrame = stack.frame;
    stack.frame = null;
  }

  void report(Census census) {
    census.count(BYTES);
    census.add(body);
    census.addAll(yielded);
    Frame.report(yieldFrame, census);
    stack.report(census);
  }

  boolean hasYielded() {
    return yieldFrame != null;
  }
}
