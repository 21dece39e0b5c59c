package io.raftwood.document;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.memory.MemoryMeter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.LongConsumer;

/**
 * Checks a JSON text of RFC 8259, and gives it the form in which it is stored: no white space, only
 * the escapes that are needed, and each name once in its object. Numbers stay as they are written.
 * The form and the steps are part of the log's format.
 */
public final class JsonParser {
  /** How many arrays and objects may be within each other. */
  public static final int DEPTH_MAX = 128;

  private static final int NUMBER_BYTES_MAX = 1024;

  /** A number of up to so many bytes, with up to two digits in its exponent, is finite. */
  private static final int SHORT_NUMBER_BYTES = 200;

  private static final int STEPS_PER_BYTE = 2;
  private static final int STEPS_PER_DIGIT = 64;
  private static final String ESCAPED = "\"\\\b\f\n\r\t";
  private static final String ESCAPES = "\"\\bfnrt";

  private final byte[] in;
  private final byte[] out;
  private final LongConsumer steps;
  private final DuplicateMembers names;
  private int at;
  private int length;

  private JsonParser(Bytes text, LongConsumer steps) {
    this.in = text.unsafeArray();
    // Nothing gets longer.
    this.out = new byte[in.length];
    this.steps = steps;
    this.names = new DuplicateMembers(out, steps);
  }

  /**
   * The stored form of {@code text}.
   *
   * @param steps is told the work; may throw
   * @throws MalformedBytesException when it is no JSON, or exceeds a limit
   */
  public static Bytes compact(Bytes text, LongConsumer steps) {
    steps.accept((long) STEPS_PER_BYTE * text.length());
    if (!text.isUtf8(0, text.length())) {
      throw new MalformedBytesException("it is not UTF-8");
    }
    MemoryMeter.useValue(text.length());
    JsonParser parser = new JsonParser(text, steps);
    parser.value(0);
    parser.require(parser.next() < 0, "the end");
    return Bytes.wrap(
        parser.length == text.length() ? parser.out : Arrays.copyOf(parser.out, parser.length));
  }

  /** The stored form of the string that has {@code content}. */
  public static Bytes quoted(Bytes content) {
    ByteWriter out = new ByteWriter(content.length() + 2).u8('"');
    for (byte next : content.unsafeArray()) {
      if (next >= 0 && (next < ' ' || next == '"' || next == '\\')) {
        out.raw(encoded(next));
      } else {
        out.u8(next);
      }
    }
    return out.u8('"').toBytes();
  }

  /** The content of the stored string between {@code from} and {@code to}, which has its quotes. */
  public static Bytes unquoted(byte[] text, int from, int to) {
    ByteWriter out = new ByteWriter(to - from - 2);
    for (int i = from + 1; i < to - 1; i++) {
      if (text[i] != '\\') {
        out.u8(text[i]);
      } else if (text[++i] == 'u') {
        i += 4;
        out.u8(HexFormat.fromHexDigit(text[i - 1]) << 4 | HexFormat.fromHexDigit(text[i]));
      } else {
        out.u8(ESCAPED.charAt(ESCAPES.indexOf(text[i])));
      }
    }
    return out.toBytes();
  }

  private static Bytes encoded(int character) {
    int escape = ESCAPED.indexOf(character);
    if (escape >= 0) {
      return Bytes.of('\\', ESCAPES.charAt(escape));
    }
    return Bytes.utf8(
        character < ' '
            ? "\\u00" + HexFormat.of().toHexDigits((byte) character)
            : Character.toString(character));
  }

  /** The next byte that is no white space; -1 at the end. */
  private int next() {
    while (at < in.length
        && (in[at] == ' ' || in[at] == '\n' || in[at] == '\r' || in[at] == '\t')) {
      at++;
    }
    return peek();
  }

  private int peek() {
    return at < in.length ? in[at] & 0xff : -1;
  }

  private boolean take(char wanted) {
    boolean found = peek() == wanted;
    if (found) {
      out[length++] = in[at++];
    }
    return found;
  }

  private boolean takeNext(char wanted) {
    return next() == wanted && take(wanted);
  }

  private void require(boolean holds, String expected) {
    if (!holds) {
      throw new MalformedBytesException("expected " + expected + " at byte " + at);
    }
  }

  private void value(int depth) {
    switch (next()) {
      case '{' -> object(deeper(depth));
      case '[' -> array(deeper(depth));
      case '"' -> string();
      case 't' -> word("true");
      case 'f' -> word("false");
      case 'n' -> word("null");
      default -> number();
    }
  }

  private static int deeper(int depth) {
    if (depth == DEPTH_MAX) {
      throw new MalformedBytesException("it is nested more than " + DEPTH_MAX + " deep");
    }
    return depth + 1;
  }

  private void array(int depth) {
    take('[');
    if (!takeNext(']')) {
      do {
        value(depth);
      } while (takeNext(','));
      require(take(']'), "',' or ']'");
    }
  }

  private void object(int depth) {
    take('{');
    if (!takeNext('}')) {
      int first = names.count();
      do {
        require(next() == '"', "a name");
        names.add(length);
        string();
        require(takeNext(':'), "':'");
        value(depth);
      } while (takeNext(','));
      length = names.endObject(first, length);
      require(take('}'), "',' or '}'");
    }
  }

  private void word(String word) {
    for (int i = 0; i < word.length(); i++) {
      require(take(word.charAt(i)), word);
    }
  }

  private void number() {
    int from = at;
    take('-');
    require(take('0') || digits() > 0, "a value");
    require(!take('.') || digits() > 0, "a digit");
    int exponent = take('e') || take('E') ? exponent() : 0;
    require(at - from <= NUMBER_BYTES_MAX, "the end of a number");
    if (exponent > 2 || at - from > SHORT_NUMBER_BYTES) {
      steps.accept((long) STEPS_PER_DIGIT * (at - from));
      String text = new String(in, from, at - from, StandardCharsets.US_ASCII);
      require(Double.isFinite(Double.parseDouble(text)), "a number that fits a double");
    }
  }

  /** Returns the number of its digits. */
  private int exponent() {
    if (!take('+')) {
      take('-');
    }
    int digits = digits();
    require(digits > 0, "a digit");
    return digits;
  }

  private int digits() {
    int from = at;
    while (peek() >= '0' && peek() <= '9') {
      out[length++] = in[at++];
    }
    return at - from;
  }

  private void string() {
    take('"');
    for (int next = peek(); next != '"'; next = peek()) {
      require(next >= ' ', "the end of a string");
      if (next == '\\') {
        steps.accept(STEPS_PER_DIGIT / 4);
        byte[] character = encoded(escape()).unsafeArray();
        System.arraycopy(character, 0, out, length, character.length);
        length += character.length;
      } else {
        out[length++] = in[at++];
      }
    }
    take('"');
  }

  /** Reads an escape, or the two of a surrogate pair. */
  private int escape() {
    at++;
    int kind = peek();
    if (kind != 'u') {
      require(kind == '/' || ESCAPES.indexOf(kind) >= 0, "an escape");
      at++;
      return kind == '/' ? kind : ESCAPED.charAt(ESCAPES.indexOf(kind));
    }
    char first = unit();
    if (!Character.isSurrogate(first)) {
      return first;
    }
    require(peek() == '\\', "a surrogate pair");
    at++;
    char second = unit();
    require(Character.isSurrogatePair(first, second), "a surrogate pair");
    return Character.toCodePoint(first, second);
  }

  private char unit() {
    require(peek() == 'u', "a surrogate pair");
    int unit = 0;
    for (int i = 0; i < 4; i++) {
      at++;
      require(HexFormat.isHexDigit(peek()), "a hexadecimal digit");
      unit = unit << 4 | HexFormat.fromHexDigit(peek());
    }
    at++;
    return (char) unit;
  }
}
