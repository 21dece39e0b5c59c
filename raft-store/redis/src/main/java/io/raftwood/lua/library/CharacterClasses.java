package io.raftwood.lua.library;

import io.raftwood.lua.Ascii;
import io.raftwood.lua.LuaError;

/** The items of a pattern that match one character: a literal, {@code .}, {@code %a} or a set. */
final class CharacterClasses {
  private CharacterClasses() {}

  /** The index after the item that begins at the index. */
  static int end(String pattern, int start) {
    char first = pattern.charAt(start);
    if (first == '%' && start + 1 == pattern.length()) {
      throw LuaError.inCaller("malformed pattern (ends with '%')");
    }
    if (first != '[') {
      return start + (first == '%' ? 2 : 1);
    }
    int index = start + (pattern.startsWith("^", start + 1) ? 2 : 1);
    // The first member of a set may be the closing bracket.
    do {
      if (index >= pattern.length()) {
        throw LuaError.inCaller("malformed pattern (missing ']')");
      }
      index += pattern.charAt(index) == '%' ? 2 : 1;
    } while (!pattern.startsWith("]", index));
    return index + 1;
  }

  static boolean matches(String pattern, int start, int end, char c) {
    return switch (pattern.charAt(start)) {
      case '.' -> true;
      case '%' -> isInClass(c, pattern.charAt(start + 1));
      case '[' ->
          pattern.charAt(start + 1) == '^'
              ? !isInSet(c, pattern, start + 2, end - 1)
              : isInSet(c, pattern, start + 1, end - 1);
      default -> pattern.charAt(start) == c;
    };
  }

  private static boolean isInSet(char c, String pattern, int start, int end) {
    boolean found = false;
    int index = start;
    while (index < end && !found) {
      char member = pattern.charAt(index);
      if (member == '%') {
        found = isInClass(c, pattern.charAt(index + 1));
        index += 2;
      } else if (index + 2 < end && pattern.charAt(index + 1) == '-') {
        found = member <= c && c <= pattern.charAt(index + 2);
        index += 3;
      } else {
        found = member == c;
        index++;
      }
    }
    return found;
  }

  /** A capital letter is the complement of its class. What names no class stands for itself. */
  private static boolean isInClass(char c, char name) {
    if ("acdlpsuwxz".indexOf(Ascii.toLower(name)) < 0) {
      return c == name;
    }
    return isInNamedClass(c, Ascii.toLower(name)) == Ascii.isLower(name);
  }

  private static boolean isInNamedClass(char c, int name) {
    return switch (name) {
      case 'a' -> Ascii.isLetter(c);
      case 'c' -> Ascii.isControl(c);
      case 'd' -> Ascii.isDigit(c);
      case 'l' -> Ascii.isLower(c);
      case 'p' -> Ascii.isPunctuation(c);
      case 's' -> Ascii.isSpace(c);
      case 'u' -> Ascii.isUpper(c);
      case 'w' -> Ascii.isAlphanumeric(c);
      case 'x' -> Ascii.digit(c, 16) >= 0;
      default -> c == 0;
    };
  }
}
