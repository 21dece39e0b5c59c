package io.raftwood.lua;

/** The character classes of C's default locale. */
public final class Ascii {
  private Ascii() {}

  public static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  public static boolean isLower(int c) {
    return c >= 'a' && c <= 'z';
  }

  public static boolean isUpper(int c) {
    return c >= 'A' && c <= 'Z';
  }

  public static boolean isLetter(int c) {
    return isLower(c) || isUpper(c);
  }

  public static boolean isAlphanumeric(int c) {
    return isLetter(c) || isDigit(c);
  }

  public static boolean isSpace(int c) {
    return c == ' ' || (c >= '\t' && c <= '\r');
  }

  public static boolean isControl(int c) {
    return c < ' ' || c == 127;
  }

  public static boolean isPunctuation(int c) {
    return c > ' ' && c < 127 && !isAlphanumeric(c);
  }

  public static int toLower(int c) {
    return isUpper(c) ? c + 32 : c;
  }

  public static int toUpper(int c) {
    return isLower(c) ? c - 32 : c;
  }

  /** The value of a digit or letter in a base up to 36, or -1. */
  public static int digit(int c, int base) {
    return isAlphanumeric(c) ? Character.digit(c, base) : -1;
  }
}
