package io.raftwood.lua.library;

import io.raftwood.lua.Arguments;
import io.raftwood.lua.Ascii;
import io.raftwood.lua.Budget;
import io.raftwood.lua.HostFunction;
import io.raftwood.lua.Interpreter;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.LuaFunction;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Numbers;
import io.raftwood.lua.Operators;
import io.raftwood.lua.Userdata;
import io.raftwood.lua.Values;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** The global functions. */
final class BaseLibrary {
  private static final HostFunction NEXT = BaseLibrary::next;
  private static final HostFunction NEXT_INDEX = BaseLibrary::nextIndex;
  private static final String PROTECTION = "__metatable";
  private static final List<String> COLLECTOR_OPTIONS =
      List.of("stop", "restart", "collect", "count", "step", "setpause", "setstepmul");

  private BaseLibrary() {}

  static LuaTable create(Budget budget) {
    LuaTable globals = new LuaTable(budget);
    globals.put("_VERSION", "Lua 5.1");
    return globals
        .define("assert", BaseLibrary::assertion)
        .define("collectgarbage", BaseLibrary::collectGarbage)
        .define("error", BaseLibrary::error)
        .define("gcinfo", args -> (double) (args.budget().bytes() >> 10))
        .define("getmetatable", BaseLibrary::getMetatable)
        .define("ipairs", args -> new Object[] {NEXT_INDEX, args.table(1), 0.0})
        .define("load", BaseLibrary::load)
        .define("loadstring", args -> compile(args, args.string(1), args.string(2, args.string(1))))
        .define("next", NEXT)
        .define("pairs", args -> new Object[] {NEXT, args.table(1), null})
        .define("pcall", BaseLibrary::pcall)
        .define("rawequal", args -> Values.rawEquals(args.any(1), args.any(2), args.budget()))
        .define("rawget", args -> args.table(1).get(args.any(2)))
        .define("rawset", BaseLibrary::rawSet)
        .define("select", BaseLibrary::select)
        .define("setmetatable", BaseLibrary::setMetatable)
        .define("tonumber", BaseLibrary::toNumber)
        .define("tostring", BaseLibrary::toText)
        .define("type", args -> Values.typeName(args.any(1)))
        .define("unpack", BaseLibrary::unpack)
        .define("xpcall", BaseLibrary::xpcall);
  }

  private static Object assertion(Arguments args) {
    if (!Values.isTrue(args.any(1))) {
      throw LuaError.inCaller(Values.beforeNul(args.string(2, "assertion failed!")));
    }
    return args.from(1);
  }

  /** There is no collector to control. The count is of all that the run has allocated. */
  private static Object collectGarbage(Arguments args) {
    return switch (COLLECTOR_OPTIONS.get(args.option(1, "collect", COLLECTOR_OPTIONS))) {
      case "count" -> args.budget().bytes() / 1024.0;
      case "step" -> true;
      case "setpause", "setstepmul" -> 200.0;
      default -> 0.0;
    };
  }

  private static Object error(Arguments args) {
    throw raise(args, args.get(1), args.integer(2, 1));
  }

  /** An error with a value, before which the position of a call level is put if it is text. */
  static LuaError raise(Arguments args, Object value, int level) {
    if (!Values.isText(value) || level <= 0) {
      return new LuaError(value);
    }
    Budget budget = args.budget();
    return new LuaError(
        budget.string(args.interpreter().position(level) + Values.toText(value, budget)));
  }

  /** An error that is a table with a text in {@code err} is returned as that text. */
  private static Object pcall(Arguments args) {
    Interpreter.Outcome outcome = args.interpreter().protectedCall(args.get(1), args.from(2));
    if (!outcome.succeeded() && outcome.values()[0] instanceof LuaTable error) {
      Object text = args.interpreter().operators().index(error, "err");
      return Values.isText(text) ? new Object[] {false, text} : new Object[] {false, error, text};
    }
    return outcome.withFlag();
  }

  private static Object xpcall(Arguments args) {
    Object handler = args.any(2);
    Interpreter.Outcome outcome = args.interpreter().protectedCall(args.get(1));
    if (outcome.succeeded()) {
      return outcome.withFlag();
    }
    // An error in the handler goes to the handler again.
    for (int i = 0; i < Interpreter.MAX_NESTING && handler instanceof LuaFunction; i++) {
      outcome = args.interpreter().protectedCallback(handler, outcome.values());
      if (outcome.succeeded()) {
        return new Object[] {false, outcome.values().length == 0 ? null : outcome.values()[0]};
      }
    }
    return new Object[] {false, "error in error handling"};
  }

  private static Object getMetatable(Arguments args) {
    Operators operators = args.interpreter().operators();
    Object protection = operators.metamethod(args.any(1), PROTECTION);
    return protection != null ? protection : operators.metatable(args.get(1));
  }

  private static Object setMetatable(Arguments args) {
    LuaTable table = args.table(1);
    Object metatable = args.get(2);
    args.check(
        args.count() >= 2 && (metatable == null || metatable instanceof LuaTable),
        2,
        "nil or table expected");
    if (args.interpreter().operators().metamethod(table, PROTECTION) != null) {
      throw LuaError.inCaller("cannot change a protected metatable");
    }
    table.setMetatable((LuaTable) metatable);
    return table;
  }

  private static Object rawSet(Arguments args) {
    args.table(1).put(args.any(2), args.any(3));
    return args.get(1);
  }

  private static Object next(Arguments args) {
    LuaTable.Entry entry = args.table(1).next(args.get(2));
    return entry == null ? null : new Object[] {entry.key(), entry.value()};
  }

  private static Object nextIndex(Arguments args) {
    int index = args.integer(2) + 1;
    Object value = args.table(1).get(index);
    return value == null ? Values.NONE : new Object[] {(double) index, value};
  }

  private static Object select(Arguments args) {
    if (args.get(1) instanceof String text && text.startsWith("#")) {
      return args.count() - 1.0;
    }
    int index = args.integer(1);
    int skipped = index < 0 ? args.count() + index : Math.min(index, args.count());
    args.check(skipped >= 1, 1, "index out of range");
    return args.from(skipped + 1);
  }

  private static Object unpack(Arguments args) {
    LuaTable table = args.table(1);
    int first = args.integer(2, 1);
    long count = (args.get(3) == null ? table.length() : args.integer(3)) - (long) first + 1;
    if (count + args.count() > Arguments.MAX_VALUES) {
      throw LuaError.inCaller("too many results to unpack");
    }
    Object[] values = new Object[(int) Math.max(count, 0)];
    args.budget().step(values.length / 4);
    Arrays.setAll(values, i -> table.get(first + i));
    return values;
  }

  private static Object load(Arguments args) {
    String name = args.string(2, "=(load)");
    LuaFunction reader = args.function(1);
    TextBuffer source = new TextBuffer(args.budget());
    while (true) {
      Interpreter.Outcome outcome = args.interpreter().protectedCallback(reader);
      Object piece = outcome.values().length == 0 ? null : outcome.values()[0];
      if (!outcome.succeeded()) {
        return new Object[] {null, piece};
      } else if (piece == null || piece.equals("")) {
        return compile(args, source.toString(), name);
      } else if (!Values.isText(piece)) {
        String message = args.interpreter().position(1) + "reader function must return a string";
        return new Object[] {null, args.budget().string(message)};
      }
      source.append(Values.toText(piece, args.budget()));
    }
  }

  private static Object compile(Arguments args, String source, String name) {
    Interpreter.Outcome outcome = args.interpreter().load(source, name);
    return outcome.succeeded() ? outcome.values() : new Object[] {null, outcome.values()[0]};
  }

  private static Object toText(Arguments args) {
    Object value = args.any(1);
    Object handler = args.interpreter().operators().metamethod(value, "__tostring");
    if (handler != null) {
      return args.interpreter().callForValue(handler, value);
    } else if (Values.isText(value)) {
      return args.string(1);
    } else if (value instanceof Boolean) {
      return value.toString();
    } else if (value == null || value instanceof Userdata) {
      return value == null ? "nil" : "userdata: (nil)";
    }
    String address = HexFormat.of().toHexDigits(args.interpreter().address(value));
    return args.budget().string(Values.typeName(value) + ": 0x" + address);
  }

  private static Object toNumber(Arguments args) {
    int base = args.integer(2, 10);
    if (base == 10) {
      return Values.toNumber(args.any(1), args.budget());
    }
    String text = args.string(1);
    args.check(base >= 2 && base <= 36, 2, "base out of range");
    args.budget().step(text.length());
    return parseUnsigned(text, base);
  }

  /** As C's {@code strtoul}: too large a number saturates, and a negative one wraps around. */
  private static Double parseUnsigned(String text, int base) {
    int start = Numbers.skipSpace(text, 0);
    boolean negative = text.startsWith("-", start);
    start += negative || text.startsWith("+", start) ? 1 : 0;
    start += base == 16 && text.regionMatches(true, start, "0x", 0, 2) ? 2 : 0;
    int end = start;
    while (end < text.length() && Ascii.digit(text.charAt(end), base) >= 0) {
      end++;
    }
    if (end == start || !Numbers.isBlankFrom(text, end)) {
      return null;
    }
    return Numbers.fromUnsignedLong(unsigned(text.substring(start, end), base, negative));
  }

  private static long unsigned(String digits, int base, boolean negative) {
    long largestFactor = Long.divideUnsigned(-1L, base);
    long value = 0;
    for (int i = 0; i < digits.length(); i++) {
      long next = value * base + Ascii.digit(digits.charAt(i), base);
      if (Long.compareUnsigned(value, largestFactor) > 0
          || Long.compareUnsigned(next, value * base) < 0) {
        return -1L;
      }
      value = next;
    }
    return negative ? -value : value;
  }
}
