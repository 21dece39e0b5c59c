package io.raftwood.lua.library;

import io.raftwood.lua.Budget;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Numbers;

/** Writes values as MessagePack, each in its shortest form. What has no form becomes nil. */
final class MessagePackEncoder {
  /** Deeper tables become nil, which also ends cycles. */
  private static final int MAX_DEPTH = 16;

  private final Budget budget;
  private final TextBuffer out;

  MessagePackEncoder(Budget budget) {
    this.budget = budget;
    this.out = new TextBuffer(budget);
  }

  String encode(Object[] values) {
    for (Object value : values) {
      write(value, 0);
    }
    return out.toString();
  }

  private void write(Object value, int depth) {
    budget.step(1);
    if (value instanceof String text) {
      writeString(text);
    } else if (value instanceof Double number) {
      writeNumber(number);
    } else if (value instanceof Boolean bool) {
      out.append(bool ? 0xc3 : 0xc2);
    } else if (value instanceof LuaTable table && depth < MAX_DEPTH) {
      writeTable(table, depth + 1);
    } else {
      out.append(0xc0);
    }
  }

  private void writeString(String text) {
    if (text.length() >= 32 && text.length() <= 0xff) {
      out.append(0xd9).append(text.length());
    } else {
      writeHeader(text.length(), 32, 0xa0, 0xda);
    }
    out.append(text);
  }

  /** A length within the tag if it is below the limit, else in two or four bytes after it. */
  private void writeHeader(int length, int shortLimit, int shortTag, int tagOfTwoBytes) {
    if (length < shortLimit) {
      out.append(shortTag | length);
    } else if (length <= 0xffff) {
      out.append(tagOfTwoBytes).appendInteger(length, 2, true);
    } else {
      out.append(tagOfTwoBytes + 1).appendInteger(length, 4, true);
    }
  }

  private void writeNumber(double number) {
    long integer = Numbers.toLong(number);
    if ((double) integer == number) {
      writeInteger(integer);
    } else if ((float) number == number) {
      out.append(0xca).appendInteger(Float.floatToIntBits((float) number), 4, true);
    } else {
      out.append(0xcb).appendInteger(Double.doubleToLongBits(number), 8, true);
    }
  }

  private void writeInteger(long value) {
    if (value >= -32 && value < 128) {
      out.append((int) value);
      return;
    }
    int bits = Long.SIZE - Long.numberOfLeadingZeros(value < 0 ? ~value << 1 : value);
    int doublings = 0;
    while (bits > Byte.SIZE << doublings) {
      doublings++;
    }
    out.append((value < 0 ? 0xd0 : 0xcc) + doublings).appendInteger(value, 1 << doublings, true);
  }

  /** As an array if the keys are 1 to n, else as a map. */
  private void writeTable(LuaTable table, int depth) {
    int count = 0;
    double largest = 0;
    for (LuaTable.Entry e = table.next(null); e != null; e = table.next(e.key())) {
      budget.step(1);
      count++;
      largest =
          e.key() instanceof Double index && index >= 1 && index == index.intValue()
              ? Math.max(largest, index)
              : Double.POSITIVE_INFINITY;
    }
    if (largest == count) {
      writeHeader(count, 16, 0x90, 0xdc);
      for (int index = 1; index <= count; index++) {
        write(table.get(index), depth);
      }
      return;
    }
    writeHeader(count, 16, 0x80, 0xde);
    for (LuaTable.Entry e = table.next(null); e != null; e = table.next(e.key())) {
      write(e.key(), depth);
      write(e.value(), depth);
    }
  }
}
