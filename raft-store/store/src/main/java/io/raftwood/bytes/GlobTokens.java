package io.raftwood.bytes;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongConsumer;

/** A compiled {@link Glob}, up to forty times as large as its text. Immutable. */
final class GlobTokens {
  /** Tokens up to 255 are bytes. */
  private static final int BYTE_MAX = 0xff;

  private static final int ANY_BYTES = 256;
  private static final int ANY_BYTE = 257;

  /** Tokens from this value on are character sets. */
  private static final int FIRST_SET = 258;

  private final Bytes text;
  private final int[] tokens;
  private final List<BitSet> sets = new ArrayList<>();
  private int at;

  GlobTokens(Bytes text) {
    this.text = text;
    int[] read = new int[text.length()];
    int count = 0;
    while (at < text.length()) {
      int token = token();
      if (token != ANY_BYTES || count == 0 || read[count - 1] != ANY_BYTES) {
        read[count++] = token;
      }
    }
    tokens = Arrays.copyOf(read, count);
  }

  private int token() {
    int next = text.at(at++);
    switch (next) {
      case '*':
        return ANY_BYTES;
      case '?':
        return ANY_BYTE;
      case '[':
        return set(readSet());
      case '\\':
        return at < text.length() ? text.at(at++) : next;
      default:
        return next;
    }
  }

  private int set(BitSet set) {
    sets.add(set);
    return FIRST_SET + sets.size() - 1;
  }

  /** A set without its closing bracket ends with the pattern. */
  private BitSet readSet() {
    boolean outside = at < text.length() && text.at(at) == '^';
    at += outside ? 1 : 0;
    BitSet set = new BitSet();
    while (at < text.length() && text.at(at) != ']') {
      readMember(set);
    }
    at++;
    if (outside) {
      set.flip(0, BYTE_MAX + 1);
    }
    return set;
  }

  private void readMember(BitSet set) {
    int left = text.length() - at;
    int first = text.at(at++);
    if (first == '\\' && left >= 2) {
      set.set(text.at(at++));
    } else if (left >= 3 && text.at(at) == '-') {
      int last = text.at(at + 1);
      at += 2;
      set.set(Math.min(first, last), Math.max(first, last) + 1);
    } else {
      set.set(first);
    }
  }

  /** The literal prefix of every match; may be empty. */
  Bytes prefix() {
    ByteWriter prefix = new ByteWriter();
    for (int token : tokens) {
      if (token > BYTE_MAX) {
        break;
      }
      prefix.u8(token);
    }
    return prefix.toBytes();
  }

  int size() {
    return tokens.length;
  }

  boolean isStar(int index) {
    return tokens[index] == ANY_BYTES;
  }

  boolean isAnyByte(int index) {
    return tokens[index] == ANY_BYTE;
  }

  /** The bytes that the literal or set at {@code index} accepts. */
  int[] accepted(int index) {
    int token = tokens[index];
    return token <= BYTE_MAX ? new int[] {token} : sets.get(token - FIRST_SET).stream().toArray();
  }

  /** Implements {@link Glob#matches(Bytes, LongConsumer)}. */
  boolean matches(Bytes name, LongConsumer meter) {
    int token = 0;
    int byteAt = 0;
    // The backtracking point: after a mismatch, only the last star needs to take one more byte.
    int star = -1;
    int taken = 0;
    while (byteAt < name.length() && !isLastStar(token)) {
      if (token < tokens.length && tokens[token] == ANY_BYTES) {
        star = token++;
        taken = byteAt;
      } else if (token < tokens.length && accepts(tokens[token], name.at(byteAt))) {
        token++;
        byteAt++;
      } else {
        meter.accept(token - star);
        if (star < 0) {
          return false;
        }
        token = star + 1;
        byteAt = ++taken;
      }
    }
    meter.accept(token);
    return token == tokens.length || isLastStar(token);
  }

  private boolean isLastStar(int token) {
    return token == tokens.length - 1 && tokens[token] == ANY_BYTES;
  }

  private boolean accepts(int token, int next) {
    if (token <= ANY_BYTE) {
      return token == next || token == ANY_BYTE;
    }
    return sets.get(token - FIRST_SET).get(next);
  }
}
