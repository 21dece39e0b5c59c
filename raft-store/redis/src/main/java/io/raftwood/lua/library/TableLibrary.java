package io.raftwood.lua.library;

import io.raftwood.lua.Arguments;
import io.raftwood.lua.Budget;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.LuaFunction;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Values;

/** The table {@code table}. Its functions ignore metatables. */
final class TableLibrary {
  private static final int SHIFTS_PER_STEP = 4;

  private TableLibrary() {}

  static LuaTable create(Budget budget) {
    return new LuaTable(budget)
        .define("concat", TableLibrary::concat)
        .define("foreach", TableLibrary::forEach)
        .define("foreachi", TableLibrary::forEachIndex)
        .define("getn", args -> (double) args.table(1).length())
        .define("insert", TableLibrary::insert)
        .define("maxn", TableLibrary::largestIndex)
        .define("remove", TableLibrary::remove)
        .define("setn", TableLibrary::setLength)
        .define("sort", TableSort::sort);
  }

  private static Object concat(Arguments args) {
    String separator = args.string(2, "");
    LuaTable table = args.table(1);
    int first = args.integer(3, 1);
    int last = args.integer(4, table.length());
    TextBuffer result = new TextBuffer(args.budget());
    for (long index = first; index <= last; index++) {
      args.budget().step(1);
      Object value = table.get((int) index);
      if (!Values.isText(value)) {
        throw LuaError.inCaller(
            "invalid value ("
                + Values.typeName(value)
                + ") at index "
                + index
                + " in table for 'concat'");
      }
      result.append(Values.toText(value, args.budget())).append(index < last ? separator : "");
    }
    return result.toString();
  }

  private static Object forEach(Arguments args) {
    LuaTable table = args.table(1);
    LuaFunction function = args.function(2);
    for (LuaTable.Entry e = table.next(null); e != null; e = table.next(e.key())) {
      Object result = args.interpreter().callForValue(function, e.key(), e.value());
      if (result != null) {
        return result;
      }
    }
    return Values.NONE;
  }

  private static Object forEachIndex(Arguments args) {
    LuaTable table = args.table(1);
    LuaFunction function = args.function(2);
    int length = table.length();
    for (int index = 1; index <= length; index++) {
      Object result = args.interpreter().callForValue(function, (double) index, table.get(index));
      if (result != null) {
        return result;
      }
    }
    return Values.NONE;
  }

  private static Object insert(Arguments args) {
    LuaTable table = args.table(1);
    if (args.count() != 2 && args.count() != 3) {
      throw LuaError.inCaller("wrong number of arguments to 'insert'");
    }
    int end = table.length() + 1;
    int position = args.count() == 2 ? end : args.integer(2);
    args.budget().step(Math.max(0, (long) end - position) / SHIFTS_PER_STEP);
    for (int index = end; index > position; index--) {
      table.put(index, table.get(index - 1));
    }
    table.put(position, args.get(args.count()));
    return Values.NONE;
  }

  private static Object remove(Arguments args) {
    LuaTable table = args.table(1);
    int last = table.length();
    int position = args.integer(2, last);
    if (position < 1 || position > last) {
      return Values.NONE;
    }
    args.budget().step((last - position) / SHIFTS_PER_STEP);
    Object removed = table.get(position);
    for (int index = position; index < last; index++) {
      table.put(index, table.get(index + 1));
    }
    table.put(last, null);
    return removed;
  }

  private static Object largestIndex(Arguments args) {
    LuaTable table = args.table(1);
    double largest = 0;
    for (LuaTable.Entry e = table.next(null); e != null; e = table.next(e.key())) {
      args.budget().step(1);
      if (e.key() instanceof Double index && index > largest) {
        largest = index;
      }
    }
    return largest;
  }

  private static Object setLength(Arguments args) {
    args.table(1);
    throw LuaError.inCaller("'setn' is obsolete");
  }
}
