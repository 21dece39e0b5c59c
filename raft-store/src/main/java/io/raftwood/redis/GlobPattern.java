package io.raftwood.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.function.LongConsumer;

/**
 * A pattern of names as {@code KEYS} takes it: {@code *} stands for any bytes, {@code ?} for one,
 * {@code [a-c]} and {@code [^a-c]} for one of or outside a set, {@code \} takes the next byte as it
 * is. Immutable.
 */
public final class GlobPattern {
  /** Matches everything. */
  public static final GlobPattern ALL = new GlobPattern(Bytes.utf8("*"));

  /** As long as the longest key: what is made of a pattern is many times longer. */
  private static final int BYTES_MAX = KvLimits.KEY_BYTES_MAX;

  /** Tokens up to 255 are bytes. */
  private static final int BYTE_MAX = 0xff;

  private static final int ANY_BYTES = 256;
  private static final int ANY_BYTE = 257;

  /** This and all above are sets. */
  private static final int FIRST_SET = 258;

  private final Bytes text;
  private final int[] tokens;
  private final List<BitSet> sets = new ArrayList<>();
  private int at;

  /**
   * Every text is a pattern.
   *
   * @throws RedisSyntaxException when it is longer than a key can be
   */
  public GlobPattern(Bytes text) {
    if (text.length() > BYTES_MAX) {
      throw RedisSyntaxException.of(
          "a pattern has at most %d bytes, not %d".formatted(BYTES_MAX, text.length()));
    }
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

  /** For names in lower case, such as those of commands, whatever the case of {@code text}. */
  public static GlobPattern ignoringCase(Bytes text) {
    String lower = new String(text.unsafeArray(), ISO_8859_1).toLowerCase(Locale.ROOT);
    return new GlobPattern(Bytes.wrap(lower.getBytes(ISO_8859_1)));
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

  /** The pattern as it was written. */
  public Bytes text() {
    return text;
  }

  /** What all that matches begins with; may be empty. */
  public Bytes prefix() {
    ByteWriter prefix = new ByteWriter();
    for (int token : tokens) {
      if (token > BYTE_MAX) {
        break;
      }
      prefix.u8(token);
    }
    return prefix.toBytes();
  }

  /**
   * Whether {@code name}, which is short, matches: that takes up to its length squared in steps.
   */
  public boolean matches(Bytes name) {
    return matches(name, steps -> {});
  }

  /**
   * Whether {@code name} matches as a whole.
   *
   * @param meter is told the steps, at the latest after one pass over the pattern; it ends the
   *     match by throwing
   */
  public boolean matches(Bytes name, LongConsumer meter) {
    int token = 0;
    int byteAt = 0;
    // Where to go on after a mismatch: the last star takes one byte more. Earlier ones need not.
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

  @Override
  public boolean equals(Object other) {
    return other instanceof GlobPattern && text.equals(((GlobPattern) other).text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
