package io.raftwood.redis.json;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.document.JsonParser;
import io.raftwood.level.Feature;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisSyntaxException;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** A value within a text of {@link JsonParser#compact}. It charges for each byte that it passes. */
public final class JsonValue implements Iterable<JsonValue> {
  private static final int STEPS_PER_VALUE = 4;
  private static final int BYTES_PER_STEP = 2;
  private static final int STEPS_PER_DIGIT = 8;
  private static final int LONG_CHARACTERS_MAX = Long.toString(Long.MIN_VALUE).length();

  final byte[] text;
  final LongConsumer steps;

  /** Where its name begins, if it is a member; else {@link #start}. */
  final int nameStart;

  final int start;

  /** How many arrays and objects are around it. */
  final int depth;

  private int end;

  /** The types of JSON. */
  public enum Kind {
    OBJECT,
    ARRAY,
    STRING,
    NUMBER,
    BOOLEAN,
    NULL;

    /** Its name in replies. */
    public String token() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private JsonValue(byte[] text, LongConsumer steps, int nameStart, int start, int depth) {
    this.text = text;
    this.steps = steps;
    this.nameStart = nameStart;
    this.start = start;
    this.depth = depth;
    this.end = depth == 0 ? text.length : -1;
  }

  /** The root of a stored text; {@code steps} is told the work, and may throw. */
  public static JsonValue of(Bytes compact, LongConsumer steps) {
    return new JsonValue(compact.unsafeArray(), steps, 0, 0, 0);
  }

  /** The root of a client's text. */
  public static JsonValue parse(Bytes text, LongConsumer steps) {
    try {
      return of(JsonParser.compact(text, steps), steps);
    } catch (MalformedBytesException e) {
      throw RedisSyntaxException.of("invalid JSON: " + e.getMessage());
    }
  }

  public Kind kind() {
    return switch (text[start]) {
      case '{' -> Kind.OBJECT;
      case '[' -> Kind.ARRAY;
      case '"' -> Kind.STRING;
      case 't', 'f' -> Kind.BOOLEAN;
      case 'n' -> Kind.NULL;
      default -> Kind.NUMBER;
    };
  }

  public boolean isContainer() {
    return text[start] == '{' || text[start] == '[';
  }

  /** Whether it is an array or object that has no child. */
  public boolean isEmpty() {
    return isContainer() && closes(start + 1);
  }

  public boolean isTrue() {
    return text[start] == 't';
  }

  public Bytes text() {
    return depth == 0 ? Bytes.wrap(text) : copy(start, end());
  }

  private Bytes copy(int from, int to) {
    passed(to - from);
    return Bytes.wrap(Arrays.copyOfRange(text, from, to));
  }

  /** The content of a string. */
  public Bytes string() {
    passed(2 * (end() - start));
    return JsonParser.unquoted(text, start, end());
  }

  /** The name of a member, with its quotes and escapes. */
  Bytes quotedName() {
    return copy(nameStart, start - 1);
  }

  /** The name of a member. */
  public Bytes name() {
    return JsonParser.unquoted(text, nameStart, start - 1);
  }

  /** Its value, if it is a number of 64 bits that is written without fraction and exponent. */
  public OptionalLong integer() {
    boolean isShort = kind() == Kind.NUMBER && end() - start <= LONG_CHARACTERS_MAX;
    return isShort ? RedisNumbers.whole(text()) : OptionalLong.empty();
  }

  /** Its value, if it is a number of any size that is written without fraction and exponent. */
  Optional<BigInteger> whole() {
    if (kind() != Kind.NUMBER) {
      return Optional.empty();
    }
    String written = text().toUtf8();
    // As in RedisJSON, -0 is a double.
    if (written.equals("-0") || written.chars().anyMatch(c -> c == '.' || c == 'e' || c == 'E')) {
      return Optional.empty();
    }
    steps.accept((long) STEPS_PER_DIGIT * written.length());
    return Optional.of(new BigInteger(written));
  }

  /** Whether it has the type {@code integer} at this feature level. */
  public boolean isInteger(int level) {
    return integer().isPresent()
        || Feature.EXACT_JSON.isEnabledAt(level)
            && whole().filter(JsonValue::isUnsigned).isPresent();
  }

  /** Whether it is in the range of an unsigned integer of 64 bits. */
  static boolean isUnsigned(BigInteger number) {
    return number.signum() >= 0 && number.bitLength() <= Long.SIZE;
  }

  boolean isElement() {
    return depth > 0 && nameStart == start;
  }

  /** The double that is nearest to a number. */
  public double number() {
    steps.accept((long) STEPS_PER_DIGIT * (end() - start));
    return Double.parseDouble(text().toUtf8());
  }

  /** The number of its children. */
  public int size() {
    int size = 0;
    for (Iterator<JsonValue> children = iterator(); children.hasNext(); children.next()) {
      size++;
    }
    return size;
  }

  /** The child at {@code index}, from 0. */
  public Optional<JsonValue> child(long index) {
    long passed = 0;
    for (JsonValue child : this) {
      if (passed++ == index) {
        return Optional.of(child);
      }
    }
    return Optional.empty();
  }

  /** The member whose {@link #quotedName} is {@code name}, if this is an object that has one. */
  Optional<JsonValue> member(Bytes name) {
    if (kind() == Kind.OBJECT) {
      for (JsonValue child : this) {
        if (Arrays.equals(
            text, child.nameStart, child.start - 1, name.unsafeArray(), 0, name.length())) {
          return Optional.of(child);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Its elements or members; none if it is no container. A child is passed only to get beyond it.
   */
  @Override
  public Iterator<JsonValue> iterator() {
    return new Iterator<>() {
      private JsonValue last;

      @Override
      public boolean hasNext() {
        return last == null ? isContainer() && !isEmpty() : text[last.end()] == ',';
      }

      @Override
      public JsonValue next() {
        int from = (last == null ? start : last.end()) + 1;
        int value = text[start] == '{' ? afterString(from) + 1 : from;
        passed(value - from);
        last = new JsonValue(text, steps, from, value, depth + 1);
        return last;
      }
    };
  }

  /** Gives {@code action} this value, if it is a container, and then all containers within it. */
  void forEachContainer(Consumer<JsonValue> action) {
    int level = depth;
    int to = end();
    passed(to - start);
    for (int at = start; at < to; at = after(at)) {
      if (opens(at)) {
        action.accept(at == start ? this : new JsonValue(text, steps, at, at, level));
        level++;
      } else if (closes(at)) {
        level--;
      }
    }
  }

  /** How many arrays and objects are within each other in it, itself included. */
  int height() {
    int[] height = {0};
    forEachContainer(inner -> height[0] = Math.max(height[0], inner.depth - depth + 1));
    return height[0];
  }

  int end() {
    if (end < 0) {
      int open = 0;
      int at = start;
      for (; open > 0 || at == start || text[at] != ',' && !closes(at); at = after(at)) {
        open += opens(at) ? 1 : closes(at) ? -1 : 0;
      }
      end = at;
      passed(end - start);
    }
    return end;
  }

  /** The position behind the byte at {@code at}, or behind the string that begins there. */
  private int after(int at) {
    return text[at] == '"' ? afterString(at) : at + 1;
  }

  int afterString(int quote) {
    int at = quote + 1;
    while (text[at] != '"') {
      at += text[at] == '\\' ? 2 : 1;
    }
    return at + 1;
  }

  private boolean opens(int at) {
    return text[at] == '{' || text[at] == '[';
  }

  private boolean closes(int at) {
    return text[at] == '}' || text[at] == ']';
  }

  private void passed(int bytes) {
    steps.accept(STEPS_PER_VALUE + bytes / BYTES_PER_STEP);
  }
}
