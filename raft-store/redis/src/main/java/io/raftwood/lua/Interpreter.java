package io.raftwood.lua;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The state of one run, and what host functions can ask of it. For one thread. */
public final class Interpreter {
  /**
   * How deep calls from Java into Lua may nest: pcall, metamethods, callbacks and resumes. Each
   * takes up to 2 KiB of Java's stack. With the deepest pattern or source on top, a run takes about
   * 200 KiB.
   */
  public static final int MAX_NESTING = 64;

  private static final int SYNTAX_LEVELS_PER_NESTING = 2;
  private static final int ERROR_STEPS = 64;
  private static final int COMPILE_STEPS = 64;
  private static final int COMPILED_BYTES = 512;
  private static final int COMPILED_BYTES_PER_SOURCE_BYTE = 64;
  private static final int ADDRESS_BYTES = 48;

  private final Budget budget;
  private final long seed;
  private final Object host;
  private final Operators operators;

  private final CallStack mainStack;
  private Globals globals;
  private CallStack stack;
  private Coroutine running;
  private int nesting;

  /** The calls from Java in progress whose callers may hold values that are on no stack. */
  private int callbacks;

  private Map<Object, Integer> addresses;
  private Map<Class<?>, Object> libraryStates;

  /** How a protected call ended: with its results, or with the error's value as the only one. */
  public record Outcome(boolean succeeded, Object[] values) {
    public static Outcome failure(Object error) {
      return new Outcome(false, new Object[] {error});
    }

    /** The flag and then the values, as {@code pcall} returns them. */
    public Object[] withFlag() {
      Object[] all = new Object[values.length + 1];
      all[0] = succeeded;
      System.arraycopy(values, 0, all, 1, values.length);
      return all;
    }
  }

  public Interpreter(
      Globals globals, LuaTable stringMetatable, Budget budget, long seed, Object host) {
    this.globals = globals;
    this.budget = budget;
    this.seed = seed;
    this.host = host;
    this.operators = new Operators(this, budget, stringMetatable);
    this.mainStack = new CallStack(this);
    this.stack = mainStack;
  }

  /** Runs a chunk, and returns its first result. */
  public Object run(Chunk chunk) {
    return run(globals, chunk.instantiate());
  }

  /** Runs a function with other globals, which stay, and returns its first result. */
  public Object run(Globals next, Object function, Object... arguments) {
    globals = next;
    try {
      call(function, arguments, 1);
      return stack.pop();
    } catch (LuaError error) {
      error.locate(stack);
      throw error;
    }
  }

  public Budget budget() {
    return budget;
  }

  public Operators operators() {
    return operators;
  }

  public long seed() {
    return seed;
  }

  Object host() {
    return host;
  }

  Object global(String name) {
    return globals.get(name, budget);
  }

  /** Calls a value, and returns its first result. */
  public Object callForValue(Object function, Object... arguments) {
    callbacks++;
    try {
      call(function, arguments, 1);
      return stack.pop();
    } finally {
      callbacks--;
    }
  }

  /** Like {@link #protectedCall}, for a host function that holds values beside its arguments. */
  public Outcome protectedCallback(Object function, Object... arguments) {
    callbacks++;
    try {
      return protectedCall(function, arguments);
    } finally {
      callbacks--;
    }
  }

  /** Gives back the garbage, between two statements. During a callback it keeps counting. */
  void takeCensus() {
    if (callbacks > 0) {
      return;
    }
    Census census = new Census();
    // Each coroutine that has been resumed is on the stack of its resumer.
    mainStack.report(census);
    globals.report(census);
    if (addresses != null) {
      addresses.keySet().forEach(census::add);
    }
    census.finish(budget);
  }

  /** Calls a value, and catches its error. */
  public Outcome protectedCall(Object function, Object... arguments) {
    Frame frame = stack.frame;
    int top = stack.top;
    try {
      call(function, arguments, CallStack.ALL);
      return new Outcome(true, stack.popFrom(top));
    } catch (LuaError error) {
      Outcome failure = caught(error);
      stack.frame = frame;
      stack.top = top;
      return failure;
    }
  }

  /** Compiles a source into a function. */
  public Outcome load(String source, String name) {
    budget.step(COMPILE_STEPS + 4L * source.length());
    budget.allocatePermanent(
        COMPILED_BYTES + name.length() + (long) COMPILED_BYTES_PER_SOURCE_BYTE * source.length());
    try {
      Chunk chunk = Chunk.compile(source, name, nesting * SYNTAX_LEVELS_PER_NESTING);
      return new Outcome(true, new Object[] {chunk.instantiate()});
    } catch (LuaError error) {
      return caught(error);
    }
  }

  /** Null in the main chunk. */
  public Coroutine running() {
    return running;
  }

  /** Continues a suspended coroutine. */
  public Outcome resume(Coroutine coroutine, Object[] arguments) {
    if (nesting == MAX_NESTING) {
      return Outcome.failure("C stack overflow");
    }
    Coroutine resumer = running;
    CallStack resumerStack = stack;
    switchTo(coroutine, coroutine.stack, Coroutine.Status.NORMAL);
    coroutine.nesting = ++nesting;
    try {
      return new Outcome(true, coroutine.run(arguments));
    } catch (LuaError error) {
      return caught(error);
    } finally {
      nesting--;
      switchTo(
          resumer,
          resumerStack,
          coroutine.hasYielded() ? Coroutine.Status.SUSPENDED : Coroutine.Status.DEAD);
    }
  }

  /** Suspends the running coroutine once the calling host function returns. */
  public void suspend(Object[] values) {
    if (running == null || running.nesting != nesting) {
      throw LuaError.here("attempt to yield across metamethod/C-call boundary");
    }
    running.suspend(values);
  }

  /** "chunk:line: " of a call level, of which 1 called the host function; or an empty string. */
  public String position(int level) {
    return stack.position(level);
  }

  /** A number in place of an address: values are numbered as they are first asked about. */
  public int address(Object value) {
    if (addresses == null) {
      addresses = new IdentityHashMap<>();
    }
    if (!addresses.containsKey(value)) {
      budget.allocatePermanent(ADDRESS_BYTES);
      addresses.put(value, addresses.size() + 1);
    }
    return addresses.get(value);
  }

  /** A library's state for this run, since the library itself is shared. */
  public <T> T state(Class<T> type, Supplier<T> initial) {
    if (libraryStates == null) {
      libraryStates = new IdentityHashMap<>();
    }
    return type.cast(libraryStates.computeIfAbsent(type, unused -> initial.get()));
  }

  private void call(Object function, Object[] arguments, int wanted) {
    if (nesting == MAX_NESTING) {
      throw LuaError.here("C stack overflow");
    }
    Frame caller = stack.frame;
    nesting++;
    try {
      stack.call(stack.pushCall(function, arguments), wanted, Variable.UNKNOWN);
      stack.runUntil(caller);
    } finally {
      nesting--;
    }
  }

  private Outcome caught(LuaError error) {
    budget.step(ERROR_STEPS);
    error.locate(stack);
    return Outcome.failure(error.value());
  }

  private void switchTo(Coroutine next, CallStack nextStack, Coroutine.Status statusOfPrevious) {
    if (running != null) {
      running.status = statusOfPrevious;
    }
    if (next != null) {
      next.status = Coroutine.Status.RUNNING;
    }
    running = next;
    stack = nextStack;
  }
}
