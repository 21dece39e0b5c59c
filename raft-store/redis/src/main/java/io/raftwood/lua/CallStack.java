package io.raftwood.lua;

import java.util.Arrays;

/**
 * The values and frames of one coroutine or of the main chunk, and the protocol of calls: a
 * function and its arguments lie on top of the stack, and are replaced by its results.
 */
final class CallStack {
  /** The result count that asks for all results. */
  static final int ALL = -1;

  private static final int MAX_DEPTH = 20_000;
  private static final int INITIAL_SLOTS = 32;
  private static final int SLOT_BYTES = 32;

  final Interpreter interpreter;
  final Operators operators;
  final Budget budget;

  /** The running function. */
  Frame frame;

  /** The first free slot. */
  int top;

  private Object[] slots = Values.NONE;

  CallStack(Interpreter interpreter) {
    this.interpreter = interpreter;
    this.operators = interpreter.operators();
    this.budget = interpreter.budget();
  }

  Object get(int slot) {
    return slots[slot];
  }

  /** A slot of the running function. */
  Object local(int slot) {
    return slots[frame.base + slot];
  }

  /** The value of a local, also if a closure has captured it. */
  Object localValue(int slot) {
    Object value = local(slot);
    return value instanceof Cell cell ? cell.value : value;
  }

  void setLocal(int slot, Object value) {
    slots[frame.base + slot] = value;
  }

  void push(Object value) {
    slots[top++] = value;
  }

  Object pop() {
    return slots[--top];
  }

  Object peek() {
    return slots[top - 1];
  }

  Object[] copy(int from, int to) {
    return Arrays.copyOfRange(slots, from, to);
  }

  /** Removes the values from a slot on. */
  Object[] popFrom(int slot) {
    Object[] values = copy(slot, top);
    top = slot;
    return values;
  }

  /** Pushes a function and its arguments, and returns the function's slot. */
  int pushCall(Object function, Object[] arguments) {
    int slot = top;
    reserve(1);
    push(function);
    pushAll(arguments);
    return slot;
  }

  void pushVarargs(int wanted) {
    int count = wanted == ALL ? frame.varargs : Math.min(wanted, frame.varargs);
    int start = top;
    budget.move(count);
    reserve(count);
    System.arraycopy(slots, frame.base - frame.varargs, slots, top, count);
    top += count;
    padTo(start + wanted);
  }

  /** Runs instructions until the given frame is the running one again. */
  void runUntil(Frame stop) {
    for (Frame running = frame; running != stop; running = frame) {
      running.code[running.pc++].execute(this);
    }
  }

  /** Runs a host function, or enters a Lua function, which {@link #runUntil} then runs. */
  void call(int slot, int wanted, Variable name) {
    LuaFunction function = callable(slot, name);
    if (frame != null && frame.depth >= MAX_DEPTH) {
      throw LuaError.here("stack overflow");
    }
    if (function instanceof Closure closure) {
      enter(new Frame(frame, closure, slot, wanted));
      return;
    }
    frame = new Frame(frame, null, slot, wanted);
    Object result =
        ((HostFunction) function).call(new Arguments(this, slot + 1, top - slot - 1, name));
    // A yield has put the frame aside.
    if (frame != null) {
      returnFromHost(result);
    }
  }

  /** Replaces the running frame if the function is Lua; otherwise an ordinary call. */
  void tailCall(int slot, Variable name) {
    if (!(callable(slot, name) instanceof Closure closure)) {
      call(slot, ALL, name);
      return;
    }
    Frame next = new Frame(frame.caller, closure, frame.resultSlot, frame.wanted);
    next.tailCalls = frame.tailCalls + 1;
    moveDown(slot, next.resultSlot);
    enter(next);
  }

  void returnFromHost(Object result) {
    int first = top;
    if (result instanceof Object[] results) {
      pushAll(results);
    } else {
      reserve(1);
      push(result);
    }
    returnFrom(first);
  }

  /** Leaves the running function, whose results lie from the slot on. */
  void returnFrom(int slot) {
    Frame finished = frame;
    moveDown(slot, finished.resultSlot);
    if (finished.wanted != ALL) {
      padTo(finished.resultSlot + finished.wanted);
      top = finished.resultSlot + finished.wanted;
    }
    frame = finished.caller;
  }

  /** "chunk:line: " of a call level, of which 0 is running; empty if that is no Lua function. */
  String position(int level) {
    Frame at = frame;
    int remaining = level;
    while (remaining > 0 && at != null) {
      budget.step(1);
      remaining -= 1 + at.tailCalls;
      at = at.caller;
    }
    return remaining != 0 || at == null || at.closure == null
        ? ""
        : at.closure.prototype.chunkName().runtimePosition(at.line());
  }

  /** Reports the values, and clears the free slots, which would keep garbage on the heap. */
  void report(Census census) {
    Arrays.fill(slots, top, slots.length, null);
    census.count((long) slots.length * SLOT_BYTES);
    census.addAll(slots);
    Frame.report(frame, census);
  }

  /** The function in a slot. For another value, its {@code __call} is inserted before it. */
  private LuaFunction callable(int slot, Variable name) {
    budget.step(1);
    budget.move(top - slot);
    Object value = slots[slot];
    if (value instanceof LuaFunction function) {
      return function;
    }
    if (!(operators.metamethod(value, "__call") instanceof LuaFunction handler)) {
      throw name.typeError("call", value);
    }
    reserve(1);
    System.arraycopy(slots, slot, slots, slot + 1, top++ - slot);
    slots[slot] = handler;
    return handler;
  }

  private void enter(Frame callee) {
    Prototype prototype = callee.closure.prototype;
    int first = callee.resultSlot + 1;
    int end = first + prototype.parameters();
    budget.move(prototype.parameters());
    reserve(prototype.parameters() + prototype.slots());
    padTo(end);
    if (prototype.varargs() == Prototype.Varargs.DROPPED) {
      callee.base = first;
      top = end;
    } else {
      callee.base = top;
      callee.varargs = top - end;
      System.arraycopy(slots, first, slots, top, prototype.parameters());
      top += prototype.parameters();
      push(prototype.varargs() == Prototype.Varargs.IN_TABLE ? argTable(end, callee.base) : null);
    }
    callee.code = prototype.code();
    frame = callee;
  }

  private LuaTable argTable(int from, int to) {
    // With a slot for n the array is not resized, so that its length counts a leading nil.
    LuaTable table = new LuaTable(budget, to - from, 1);
    for (int i = from; i < to; i++) {
      table.put(i - from + 1, slots[i]);
    }
    table.put("n", (double) (to - from));
    return table;
  }

  private void pushAll(Object[] values) {
    reserve(values.length);
    System.arraycopy(values, 0, slots, top, values.length);
    top += values.length;
  }

  private void moveDown(int from, int to) {
    int count = top - from;
    budget.move(count);
    System.arraycopy(slots, from, slots, to, count);
    top = to + count;
  }

  private void padTo(int end) {
    while (top < end) {
      push(null);
    }
  }

  private void reserve(int count) {
    if (top + count > slots.length) {
      int size = Math.max(top + count, Math.max(INITIAL_SLOTS, 2 * slots.length));
      budget.allocate((long) size * SLOT_BYTES);
      slots = Arrays.copyOf(slots, size);
    }
  }
}
