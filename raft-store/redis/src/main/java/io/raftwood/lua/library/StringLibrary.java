package io.raftwood.lua.library;

import io.raftwood.lua.Arguments;
import io.raftwood.lua.Ascii;
import io.raftwood.lua.Budget;
import io.raftwood.lua.HostFunction;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Values;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/** The table {@code string}, whose functions are also the methods of strings. */
final class StringLibrary {
  private StringLibrary() {}

  static LuaTable create(Budget budget) {
    HostFunction gmatch = PatternFunctions::gmatch;
    return new LuaTable(budget)
        .define("byte", StringLibrary::bytes)
        .define("char", StringLibrary::characters)
        .define("dump", StringLibrary::dump)
        .define("find", PatternFunctions::find)
        .define("format", StringFormat::format)
        .define("gfind", gmatch)
        .define("gmatch", gmatch)
        .define("gsub", PatternFunctions::gsub)
        .define("len", args -> (double) args.string(1).length())
        .define("lower", args -> map(args, Ascii::toLower))
        .define("match", PatternFunctions::match)
        .define("rep", StringLibrary::repeat)
        .define("reverse", StringLibrary::reverse)
        .define("sub", StringLibrary::substring)
        .define("upper", args -> map(args, Ascii::toUpper));
  }

  /** A position from 1, of which a negative one counts from the end; 0 if before the start. */
  static long absolute(long position, String string) {
    return position >= 0 ? position : Math.max(0, position + string.length() + 1);
  }

  private static Object substring(Arguments args) {
    String string = args.string(1);
    long first = Math.max(1, absolute(args.longInteger(2), string));
    long last = Math.min(string.length(), absolute(args.longInteger(3, -1), string));
    return first > last ? "" : args.budget().string(string.substring((int) first - 1, (int) last));
  }

  private static Object bytes(Arguments args) {
    String string = args.string(1);
    long start = absolute(args.longInteger(2, 1), string);
    long last = Math.min(string.length(), absolute(args.longInteger(3, start), string));
    long first = Math.max(1, start);
    int count = (int) Math.max(0, last - first + 1);
    if (count + args.count() > Arguments.MAX_VALUES) {
      throw LuaError.inCaller("stack overflow (string slice too long)");
    }
    args.budget().step(count / 4);
    Object[] codes = new Object[count];
    Arrays.setAll(codes, i -> (double) string.charAt((int) first - 1 + i));
    return codes;
  }

  private static Object characters(Arguments args) {
    TextBuffer text = new TextBuffer(args.budget());
    for (int position = 1; position <= args.count(); position++) {
      int code = args.integer(position);
      args.check(code >= 0 && code <= 255, position, "invalid value");
      text.append(code);
    }
    return text.toString();
  }

  private static Object dump(Arguments args) {
    args.function(1);
    throw LuaError.inCaller("unable to dump given function");
  }

  private static String map(Arguments args, IntUnaryOperator mapping) {
    String string = args.string(1);
    args.budget().allocateString(string.length());
    args.budget().convert(string.length());
    byte[] bytes = Values.bytes(string);
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) mapping.applyAsInt(bytes[i]);
    }
    return Values.string(bytes);
  }

  private static Object repeat(Arguments args) {
    String string = args.string(1);
    int times = Math.max(0, args.integer(2));
    args.budget().allocateString((long) string.length() * times);
    return string.repeat(times);
  }

  private static Object reverse(Arguments args) {
    String string = args.string(1);
    args.budget().allocateString(string.length());
    args.budget().convert(string.length());
    return new StringBuilder(string).reverse().toString();
  }
}
