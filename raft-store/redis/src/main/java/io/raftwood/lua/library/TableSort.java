package io.raftwood.lua.library;

import io.raftwood.lua.Arguments;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.LuaFunction;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Values;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * {@code table.sort}: a quicksort around the median of three. It is not stable, but it leaves equal
 * elements in the order in which Lua 5.1 leaves them.
 */
final class TableSort {
  private final Arguments args;
  private final LuaTable table;
  private final LuaFunction order;

  private record Range(int low, int high) {}

  private TableSort(Arguments args) {
    this.args = args;
    this.table = args.table(1);
    this.order = args.get(2) == null ? null : args.function(2);
  }

  static Object sort(Arguments args) {
    new TableSort(args).run();
    return Values.NONE;
  }

  private void run() {
    Deque<Range> pending = new ArrayDeque<>();
    pending.push(new Range(1, table.length()));
    while (!pending.isEmpty()) {
      Range range = pending.pop();
      orderEndsAndMiddle(range.low, range.high);
      if (range.high - range.low > 2) {
        int pivot = partition(range.low, range.high);
        Range below = new Range(range.low, pivot - 1);
        Range above = new Range(pivot + 1, range.high);
        // The smaller part comes first, which keeps the pending ones few.
        boolean belowIsSmaller = pivot - range.low < range.high - pivot;
        pending.push(belowIsSmaller ? above : below);
        pending.push(belowIsSmaller ? below : above);
      }
    }
  }

  private void orderEndsAndMiddle(int low, int high) {
    if (high > low) {
      swapIfDescending(low, high);
    }
    int middle = (low + high) >>> 1;
    if (high - low > 1 && !swapIfDescending(low, middle)) {
      swapIfDescending(middle, high);
    }
  }

  private boolean swapIfDescending(int first, int second) {
    boolean descending = less(table.get(second), table.get(first));
    if (descending) {
      swap(first, second);
    }
    return descending;
  }

  /** Returns where the middle element ends up. */
  private int partition(int low, int high) {
    int middle = (low + high) >>> 1;
    Object pivot = table.get(middle);
    swap(middle, high - 1);
    int up = low;
    int down = high - 1;
    while (true) {
      while (less(table.get(++up), pivot)) {
        checkOrder(up <= high);
      }
      while (less(pivot, table.get(--down))) {
        checkOrder(down >= low);
      }
      if (down < up) {
        swap(high - 1, up);
        return up;
      }
      swap(up, down);
    }
  }

  private static void checkOrder(boolean withinRange) {
    if (!withinRange) {
      throw LuaError.inCaller("invalid order function for sorting");
    }
  }

  private boolean less(Object left, Object right) {
    args.budget().step(1);
    return order == null
        ? args.interpreter().operators().less(left, right)
        : Values.isTrue(args.interpreter().callForValue(order, left, right));
  }

  private void swap(int first, int second) {
    Object displaced = table.get(first);
    table.put(first, table.get(second));
    table.put(second, displaced);
  }
}
