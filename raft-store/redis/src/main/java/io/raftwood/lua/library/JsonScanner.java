package io.raftwood.lua.library;

import io.raftwood.lua.Ascii;
import io.raftwood.lua.Budget;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.Numbers;
import io.raftwood.lua.Userdata;
import io.raftwood.lua.Values;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Splits JSON into tokens. A NUL ends the text. */
final class JsonScanner {
  static final String ESCAPE_LETTERS = "\"\\/bfnrt";
  static final String ESCAPED = "\"\\/\b\f\n\r\t";

  private static final String PUNCTUATION = "{}[]:,\0";
  private static final Kind[] KINDS = Kind.values();

  /** Numerals that C accepts but strict JSON forbids. */
  private static final Pattern INVALID_NUMBER =
      Pattern.compile("\\+|-?(?:0[x0-9]|inf|nan)", Pattern.CASE_INSENSITIVE);

  /** Named as in error messages. The first ones are in the order of the punctuation. */
  enum Kind {
    T_OBJ_BEGIN,
    T_OBJ_END,
    T_ARR_BEGIN,
    T_ARR_END,
    T_COLON,
    T_COMMA,
    T_END,
    T_STRING,
    T_NUMBER,
    T_BOOLEAN,
    T_NULL,
    T_ERROR
  }

  private final String json;
  private final boolean lenientNumbers;
  private final Budget budget;
  private int position;
  private int tokenStart;
  private Kind kind;

  /** The value of a scalar, or the description of an error. */
  private Object value;

  JsonScanner(String json, boolean lenientNumbers, Budget budget) {
    this.json = json;
    this.lenientNumbers = lenientNumbers;
    this.budget = budget;
  }

  Kind kind() {
    return kind;
  }

  Object value() {
    return value;
  }

  int position() {
    return position;
  }

  LuaError unexpected(String expected) {
    Object found = kind == Kind.T_ERROR ? value : kind;
    return LuaError.inCaller(
        "Expected " + expected + " but found " + found + " at character " + (tokenStart + 1));
  }

  Kind advance() {
    int start = position;
    while (" \t\n\r".indexOf(at(position)) >= 0) {
      position++;
    }
    budget.step(1 + (position - start) / 4);
    tokenStart = position;
    int punctuation = PUNCTUATION.indexOf(at(position));
    if (punctuation >= 0) {
      position++;
      kind = KINDS[punctuation];
    } else {
      kind = at(position) == '"' ? string() : literal();
    }
    return kind;
  }

  private char at(int index) {
    return index < json.length() ? json.charAt(index) : 0;
  }

  private Kind error(String description) {
    tokenStart = position;
    value = description;
    return Kind.T_ERROR;
  }

  private Kind literal() {
    if (at(position) == '-' || Ascii.isDigit(at(position))) {
      return lenientNumbers || !atInvalidNumber() ? number() : error("invalid number");
    } else if (keyword("true", true) || keyword("false", false)) {
      return Kind.T_BOOLEAN;
    } else if (keyword("null", Userdata.NULL)) {
      return Kind.T_NULL;
    }
    return lenientNumbers && atInvalidNumber() ? number() : error("invalid token");
  }

  private boolean keyword(String text, Object meaning) {
    boolean found = json.startsWith(text, position);
    position += found ? text.length() : 0;
    value = meaning;
    return found;
  }

  private boolean atInvalidNumber() {
    return INVALID_NUMBER.matcher(json).region(position, json.length()).lookingAt();
  }

  private Kind number() {
    // What could belong to the number is paid for before it is parsed.
    int end = position;
    while (Ascii.isAlphanumeric(at(end)) || "+-.".indexOf(at(end)) >= 0) {
      end++;
    }
    budget.step(end - position);
    Numbers.Prefix number = Numbers.parsePrefix(json.substring(position, end), 0);
    if (number == null) {
      return error("invalid number");
    }
    position += number.end();
    value = number.value();
    return Kind.T_NUMBER;
  }

  private Kind string() {
    TextBuffer text = new TextBuffer(budget);
    position++;
    while (at(position) != '"') {
      if (at(position) == 0) {
        return error("unexpected end of string");
      } else if (at(position) != '\\') {
        text.append(at(position++));
      } else if (!escape(text)) {
        return error(
            at(position + 1) == 'u' ? "invalid unicode escape code" : "invalid escape code");
      }
    }
    position++;
    value = text.toString();
    return Kind.T_STRING;
  }

  private boolean escape(TextBuffer text) {
    int letter = ESCAPE_LETTERS.indexOf(at(position + 1));
    if (letter >= 0) {
      text.append(ESCAPED.charAt(letter));
      position += 2;
      return true;
    }
    int first = codeUnit(position);
    if (first < 0 || Character.isLowSurrogate((char) first)) {
      return false;
    }
    String units = String.valueOf((char) first);
    if (Character.isHighSurrogate((char) first)) {
      int second = codeUnit(position + 6);
      if (!Character.isLowSurrogate((char) second)) {
        return false;
      }
      units += (char) second;
    }
    budget.step(1);
    text.append(Values.string(units.getBytes(StandardCharsets.UTF_8)));
    position += 6 * units.length();
    return true;
  }

  /** The UTF-16 code unit that is escaped at the index, or -1. */
  private int codeUnit(int index) {
    int unit = json.startsWith("\\u", index) ? 0 : -1;
    for (int i = 2; i < 6 && unit >= 0; i++) {
      int digit = Ascii.digit(at(index + i), 16);
      unit = digit < 0 ? -1 : unit * 16 + digit;
    }
    return unit;
  }
}
