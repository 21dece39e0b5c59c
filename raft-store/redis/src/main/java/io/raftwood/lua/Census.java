package io.raftwood.lua;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Measures the memory that a run can still reach, at the prices of its allocation. A string counts
 * for each reference to it: whether two equal strings are one object depends on the JVM. For one
 * measurement.
 */
final class Census {
  /** Covers the state of every function of the libraries. */
  private static final int HOST_FUNCTION_BYTES = 512;

  /** An object is looked up in a large table, which misses the processor's caches. */
  private static final int OBJECT_STEPS = 4;

  private static final int REFERENCES_PER_STEP = 4;

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Object> unvisited = new ArrayDeque<>();
  private long bytes;
  private long references;

  /** Notes a reference to a Lua value or a {@link Cell}; null is nil. */
  void add(Object value) {
    references++;
    if (value instanceof String text) {
      count(Budget.STRING_BYTES + (long) text.length());
    } else if (value != null && !(value instanceof Double) && seen.add(value)) {
      unvisited.push(value);
    }
  }

  void addAll(Object[] values) {
    for (Object value : values) {
      add(value);
    }
  }

  /** Counts the size of an object itself. */
  void count(long more) {
    bytes += more;
  }

  /** Follows all references, charges {@code budget} for that, and gives back its garbage. */
  void finish(Budget budget) {
    while (!unvisited.isEmpty()) {
      visit(unvisited.pop());
    }
    budget.step((long) OBJECT_STEPS * seen.size() + references / REFERENCES_PER_STEP);
    budget.collect(bytes);
  }

  private void visit(Object value) {
    if (value instanceof LuaTable table) {
      table.report(this);
    } else if (value instanceof Cell cell) {
      add(cell.value);
    } else if (value instanceof Closure closure) {
      count(Closure.bytes(closure.upvalues.length));
      addAll(closure.upvalues);
    } else if (value instanceof Coroutine coroutine) {
      coroutine.report(this);
    } else if (value instanceof HostFunction function) {
      count(HOST_FUNCTION_BYTES);
      function.captured().forEach(this::add);
    }
  }
}
