package io.raftwood.lua.library;

import io.raftwood.lua.Budget;

/** Builds a string. Each byte is counted twice: in the buffer, and in the result. */
final class TextBuffer {
  private final StringBuilder text = new StringBuilder();
  private final Budget budget;

  TextBuffer(Budget budget) {
    this.budget = budget;
    budget.allocateString(0);
  }

  /** Appends the low eight bits. */
  TextBuffer append(int b) {
    budget.allocate(2);
    budget.convert(1);
    text.append((char) (b & 0xff));
    return this;
  }

  TextBuffer append(String string) {
    budget.allocate(2L * string.length());
    text.append(string);
    return this;
  }

  TextBuffer append(String string, int start, int end) {
    return append(string.substring(start, end));
  }

  /** Appends an integer in {@code size} bytes, of which those beyond eight are zero. */
  TextBuffer appendInteger(long value, int size, boolean bigEndian) {
    for (int i = 0; i < size; i++) {
      int index = bigEndian ? size - 1 - i : i;
      append(index < Long.BYTES ? (int) (value >>> (8 * index)) : 0);
    }
    return this;
  }

  int length() {
    return text.length();
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
