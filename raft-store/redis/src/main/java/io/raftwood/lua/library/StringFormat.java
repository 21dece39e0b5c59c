package io.raftwood.lua.library;

import io.raftwood.lua.Arguments;
import io.raftwood.lua.Ascii;
import io.raftwood.lua.Budget;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.Numbers;
import io.raftwood.lua.Values;
import java.util.Locale;

/** {@code string.format}: an instance is one conversion, such as {@code %-8.2f}. */
final class StringFormat {
  private static final String FLAGS = "-+ #0";
  private static final int ABSENT = -1;

  /** From this length on a string is copied whole, past any NUL, unless a precision cuts it. */
  private static final int LONG_STRING = 100;

  private final String template;
  private final String flags;
  private final int width;
  private final int precision;
  private final char conversion;
  private int index;

  /** Parses what follows a percent sign. */
  private StringFormat(String template, int start) {
    this.template = template;
    index = start;
    while (FLAGS.indexOf(peek()) >= 0) {
      if (++index - start > FLAGS.length()) {
        throw LuaError.inCaller("invalid format (repeated flags)");
      }
    }
    flags = template.substring(start, index);
    width = twoDigits();
    boolean precise = peek() == '.';
    index += precise ? 1 : 0;
    precision = precise ? twoDigits() : ABSENT;
    if (Ascii.isDigit(peek())) {
      throw LuaError.inCaller("invalid format (width or precision too long)");
    }
    conversion = peek();
    index++;
  }

  static Object format(Arguments args) {
    String template = args.string(1);
    TextBuffer result = new TextBuffer(args.budget());
    int position = 1;
    int index = 0;
    while (index < template.length()) {
      char c = template.charAt(index++);
      if (c != '%' || template.startsWith("%", index)) {
        result.append(c);
        index += c == '%' ? 1 : 0;
      } else {
        args.check(++position <= args.count(), position, "no value");
        args.budget().step(2);
        StringFormat format = new StringFormat(template, index);
        format.convert(args, position, result);
        index = format.index;
      }
    }
    return result.toString();
  }

  private char peek() {
    return index < template.length() ? template.charAt(index) : 0;
  }

  private int twoDigits() {
    int value = 0;
    for (int i = 0; i < 2 && Ascii.isDigit(peek()); i++) {
      value = value * 10 + template.charAt(index++) - '0';
    }
    return value;
  }

  private boolean has(char flag) {
    return flags.indexOf(flag) >= 0;
  }

  private void convert(Arguments args, int position, TextBuffer result) {
    switch (conversion) {
      case 'c' -> result.append(character(args.number(position)));
      case 'd', 'i' -> result.append(signed(args.longInteger(position)));
      case 'o', 'u', 'x', 'X' ->
          result.append(cased(unsigned(Numbers.toUnsignedLong(args.number(position)))));
      case 'e', 'E', 'f', 'g', 'G' ->
          result.append(cased(floating(args.number(position), args.budget())));
      case 'q' -> quote(args.string(position), result);
      case 's' -> result.append(string(args.string(position)));
      default ->
          throw LuaError.inCaller(
              "invalid option '%" + (conversion == 0 ? "" : conversion) + "' to 'format'");
    }
  }

  private String cased(String text) {
    return Ascii.isUpper(conversion) ? text.toUpperCase(Locale.ROOT) : text;
  }

  private String character(double code) {
    int low = Math.abs(code) < 0x1p31 ? (int) code & 0xff : 0;
    return Values.beforeNul(pad("", String.valueOf((char) low), false));
  }

  private String string(String value) {
    if (precision == ABSENT && value.length() >= LONG_STRING) {
      return value;
    }
    String cut =
        precision == ABSENT ? value : value.substring(0, Math.min(precision, value.length()));
    return pad("", Values.beforeNul(cut), false);
  }

  private static void quote(String value, TextBuffer result) {
    result.append('"');
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      switch (c) {
        case '"', '\\', '\n' -> result.append('\\').append(c);
        case '\r' -> result.append("\\r");
        case 0 -> result.append("\\000");
        default -> result.append(c);
      }
    }
    result.append('"');
  }

  private String signed(long value) {
    String digits = Long.toUnsignedString(value < 0 ? -value : value);
    return pad(sign(value < 0), toPrecision(digits), precision == ABSENT);
  }

  private String unsigned(long value) {
    int radix = conversion == 'o' ? 8 : conversion == 'u' ? 10 : 16;
    String digits = toPrecision(Long.toUnsignedString(value, radix));
    if (has('#') && radix == 8 && !digits.startsWith("0")) {
      digits = "0" + digits;
    }
    return pad(has('#') && radix == 16 && value != 0 ? "0x" : "", digits, precision == ABSENT);
  }

  private String toPrecision(String digits) {
    return precision == 0 && digits.equals("0")
        ? ""
        : "0".repeat(Math.max(0, precision - digits.length())) + digits;
  }

  private String floating(double value, Budget budget) {
    String sign = sign(Numbers.isNegative(value));
    if (!Double.isFinite(value)) {
      return pad(sign, Numbers.nonFinite(value), false);
    }
    int digits = precision == ABSENT ? 6 : precision;
    budget.expand(value);
    budget.step(digits);
    String text =
        switch (Ascii.toLower(conversion)) {
          case 'e' -> Numbers.scientific(Math.abs(value), digits);
          case 'f' -> Numbers.fixed(Math.abs(value), digits);
          default -> Numbers.general(Math.abs(value), Math.max(digits, 1), has('#'));
        };
    if (has('#') && !text.contains(".")) {
      text = text.contains("e") ? text.replace("e", ".e") : text + ".";
    }
    return pad(sign, text, true);
  }

  private String sign(boolean negative) {
    if (negative || has('+')) {
      return negative ? "-" : "+";
    }
    return has(' ') ? " " : "";
  }

  private String pad(String prefix, String text, boolean zerosAllowed) {
    int missing = Math.max(0, width - prefix.length() - text.length());
    if (has('-')) {
      return prefix + text + " ".repeat(missing);
    }
    return zerosAllowed && has('0')
        ? prefix + "0".repeat(missing) + text
        : " ".repeat(missing) + prefix + text;
  }
}
