package io.raftwood.lua.library;

import io.raftwood.lua.Arguments;
import io.raftwood.lua.Ascii;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.Values;

/** A cursor over a format of {@code struct}, with the byte order and alignment that it has set. */
final class StructFormat {
  private static final int MAX_INTEGER_SIZE = 32;
  private static final int NATIVE_ALIGNMENT = 8;

  private final Arguments args;
  private final String format;
  private int index;
  private int alignment = 1;
  private boolean bigEndian;
  private char option;
  private int size;

  StructFormat(Arguments args) {
    this.args = args;
    String text = args.string(1);
    args.budget().step(text.length());
    this.format = Values.beforeNul(text);
  }

  /** Moves to the next option; false at the end. */
  boolean next() {
    if (index == format.length()) {
      return false;
    }
    option = format.charAt(index++);
    size = readSize();
    return true;
  }

  char option() {
    return option;
  }

  /** The bytes of the present option; 0 if it has no fixed size. */
  int size() {
    return size;
  }

  boolean isBigEndian() {
    return bigEndian;
  }

  boolean isInteger() {
    return "bBhHlLTiI".indexOf(option) >= 0;
  }

  /** The padding that aligns the current option at {@code offset}. */
  int padding(long offset) {
    if (size == 0 || option == 'c') {
      return 0;
    }
    int unit = Math.min(size, alignment);
    return (int) ((unit - (offset & (unit - 1))) & (unit - 1));
  }

  /** Follows an option that stands for no data. */
  void applyControl() {
    switch (option) {
      case ' ' -> {}
      case '<', '>' -> bigEndian = option == '>';
      case '!' -> {
        alignment = readNumber(NATIVE_ALIGNMENT);
        if (Integer.bitCount(alignment) != 1) {
          throw LuaError.inCaller("alignment " + alignment + " is not a power of 2");
        }
      }
      default -> throw args.error(1, "invalid format option '" + option + "'");
    }
  }

  private int readSize() {
    return switch (Ascii.toLower(option)) {
      case 'b' -> 1;
      case 'h' -> 2;
      case 'l' -> 8;
      case 'i' -> readIntegerSize();
      default -> readOtherSize();
    };
  }

  private int readOtherSize() {
    return switch (option) {
      case 'x' -> 1;
      case 'f' -> 4;
      case 'd', 'T' -> 8;
      case 'c' -> readNumber(1);
      default -> 0;
    };
  }

  private int readIntegerSize() {
    int bytes = readNumber(Integer.BYTES);
    if (bytes > MAX_INTEGER_SIZE) {
      throw LuaError.inCaller(
          "integral size " + bytes + " is larger than limit of " + MAX_INTEGER_SIZE);
    }
    return bytes;
  }

  private int readNumber(int fallback) {
    int start = index;
    long number = 0;
    while (index < format.length() && Ascii.isDigit(format.charAt(index))) {
      number = number * 10 + format.charAt(index++) - '0';
      if (number > Integer.MAX_VALUE) {
        throw LuaError.inCaller("integral size overflow");
      }
    }
    return index == start ? fallback : (int) number;
  }
}
