package io.raftwood.lua.library;

import io.raftwood.lua.Budget;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.LuaTable;

/** Reads values of MessagePack. The types bin and ext are refused. */
final class MessagePackDecoder {
  private static final int MAX_DEPTH = 200;

  private final String data;
  private final Budget budget;
  private int offset;

  MessagePackDecoder(String data, int offset, Budget budget) {
    this.data = data;
    this.offset = offset;
    this.budget = budget;
  }

  int offset() {
    return offset;
  }

  /** The next value, which lies within {@code depth} tables. */
  Object read(int depth) {
    budget.step(1);
    int tag = (int) unsigned(1);
    if (tag < 0x80 || tag >= 0xe0) {
      return (double) (byte) tag;
    } else if (tag < 0xa0) {
      return table(tag & 0x0f, tag < 0x90, depth + 1);
    } else if (tag < 0xc0) {
      return string(tag & 0x1f);
    } else if (tag >= 0xdc) {
      return table(unsigned(2 << (tag & 1)), tag >= 0xde, depth + 1);
    }
    return tag >= 0xd9 ? string(unsigned(1 << (tag - 0xd9))) : scalar(tag);
  }

  private Object scalar(int tag) {
    if (tag >= 0xcc && tag <= 0xd3) {
      int size = 1 << (tag & 3);
      int unusedBits = tag < 0xd0 ? 0 : Long.SIZE - Byte.SIZE * size;
      return (double) (unsigned(size) << unusedBits >> unusedBits);
    }
    return switch (tag) {
      case 0xc0 -> null;
      case 0xc2, 0xc3 -> tag == 0xc3;
      case 0xca -> (double) Float.intBitsToFloat((int) unsigned(4));
      case 0xcb -> Double.longBitsToDouble(unsigned(8));
      default -> throw LuaError.inCaller("Bad data format in input.");
    };
  }

  private LuaTable table(long size, boolean isMap, int depth) {
    if (depth > MAX_DEPTH) {
      throw LuaError.inCaller("stack overflow (too many nested tables)");
    }
    LuaTable table = new LuaTable(budget);
    for (long index = 1; index <= size; index++) {
      Object key = isMap ? read(depth) : (Object) (double) index;
      table.put(key, read(depth));
    }
    return table;
  }

  private String string(long length) {
    int start = take(length);
    return budget.string(data.substring(start, offset));
  }

  private long unsigned(int size) {
    long value = 0;
    for (int index = take(size); index < offset; index++) {
      value = value << 8 | data.charAt(index);
    }
    return value;
  }

  /** Skips {@code length} bytes, and returns their offset. */
  private int take(long length) {
    if (length > data.length() - offset) {
      throw LuaError.inCaller("Missing bytes in input.");
    }
    offset += (int) length;
    return offset - (int) length;
  }
}
