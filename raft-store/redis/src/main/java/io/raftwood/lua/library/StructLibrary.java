package io.raftwood.lua.library;

import io.raftwood.lua.Arguments;
import io.raftwood.lua.Ascii;
import io.raftwood.lua.Budget;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Numbers;
import io.raftwood.lua.Values;
import java.util.ArrayList;
import java.util.List;

/** The table {@code struct}: C's structures as strings, with the sizes of x86-64. */
final class StructLibrary {
  private StructLibrary() {}

  static LuaTable create(Budget budget) {
    return new LuaTable(budget)
        .define("pack", StructLibrary::pack)
        .define("unpack", args -> new Unpacking(args).run())
        .define("size", StructLibrary::size);
  }

  private static Object pack(Arguments args) {
    StructFormat format = new StructFormat(args);
    TextBuffer result = new TextBuffer(args.budget());
    int position = 2;
    while (format.next()) {
      result.appendInteger(0, format.padding(result.length()), false);
      if (format.isInteger() || format.option() == 'f' || format.option() == 'd') {
        checkPresent(args, position, "number");
        long bits = toBits(args.number(position++), format.option());
        result.appendInteger(bits, format.size(), format.isBigEndian());
      } else if (format.option() == 'c' || format.option() == 's') {
        checkPresent(args, position, "string");
        String string = args.string(position++);
        args.check(string.length() >= format.size(), position, "string too short");
        result.append(string, 0, format.size() == 0 ? string.length() : format.size());
        result.append(format.option() == 's' ? "\0" : "");
      } else if (format.option() == 'x') {
        result.append(0);
      } else {
        format.applyControl();
      }
    }
    return result.toString();
  }

  /** This library calls a missing value nil. */
  private static void checkPresent(Arguments args, int position, String type) {
    if (position > args.count()) {
      throw args.error(position, type + " expected, got nil");
    }
  }

  private static long toBits(double number, char option) {
    return switch (option) {
      case 'f' -> Float.floatToIntBits((float) number);
      case 'd' -> Double.doubleToLongBits(number);
      default -> Numbers.toUnsignedLong(number);
    };
  }

  private static Object size(Arguments args) {
    StructFormat format = new StructFormat(args);
    long size = 0;
    while (format.next()) {
      args.check(format.option() != 's', 1, "option 's' has no fixed size");
      args.check(format.option() != 'c' || format.size() > 0, 1, "option 'c0' has no fixed size");
      size += format.padding(size) + (long) format.size();
      if (!Ascii.isAlphanumeric(format.option())) {
        format.applyControl();
      }
    }
    return (double) size;
  }

  /** One call of {@code unpack}. */
  private static final class Unpacking {
    private final Arguments args;
    private final StructFormat format;
    private final String data;
    private final List<Object> values = new ArrayList<>();
    private long offset;

    Unpacking(Arguments args) {
      this.args = args;
      this.format = new StructFormat(args);
      this.data = args.string(2);
      this.offset = args.longInteger(3, 1) - 1;
      args.check(offset != -1, 3, "offset must be 1 or greater");
    }

    Object[] run() {
      while (format.next()) {
        offset += format.padding(offset);
        checkAvailable(format.size());
        if (values.size() + args.count() + 2 > Arguments.MAX_VALUES) {
          throw LuaError.inCaller("stack overflow (too many results)");
        }
        read();
      }
      values.add(offset + 1.0);
      return values.toArray();
    }

    private void checkAvailable(long size) {
      args.check(
          offset >= 0 && size >= 0 && size <= data.length() - offset, 2, "data string too short");
    }

    private void read() {
      switch (format.option()) {
        case 'x' -> offset++;
        case 'f' -> values.add((double) Float.intBitsToFloat((int) readBits()));
        case 'd' -> values.add(Double.longBitsToDouble(readBits()));
        case 'c' -> readString(format.size() == 0 ? takePreviousSize() : format.size());
        case 's' -> readTerminatedString();
        default -> readIntegerOrControl();
      }
    }

    private void readIntegerOrControl() {
      if (!format.isInteger()) {
        format.applyControl();
      } else if (Ascii.isUpper(format.option())) {
        values.add(Numbers.fromUnsignedLong(readBits()));
      } else {
        long bits = readBits();
        long sign = -1L << (8 * format.size() - 1);
        values.add((double) ((bits & sign) == 0 ? bits : bits | sign));
      }
    }

    private long readBits() {
      long bits = 0;
      for (int i = 0; i < format.size(); i++) {
        int index = format.isBigEndian() ? i : format.size() - 1 - i;
        bits = bits << 8 | data.charAt((int) offset + index);
      }
      offset += format.size();
      return bits;
    }

    private long takePreviousSize() {
      Double size = values.isEmpty() ? null : Values.toNumber(values.removeLast(), args.budget());
      if (size == null) {
        throw LuaError.inCaller("format 'c0' needs a previous size");
      }
      return Numbers.toUnsignedLong(size);
    }

    private void readString(long length) {
      checkAvailable(length);
      values.add(args.budget().string(data.substring((int) offset, (int) (offset + length))));
      offset += length;
    }

    private void readTerminatedString() {
      int end = data.indexOf(0, (int) offset);
      if (end < 0) {
        args.budget().scan(data.length());
        throw LuaError.inCaller("unfinished string in data");
      }
      readString(end - offset);
      offset++;
    }
  }
}
