package io.raftwood.lua;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Numbers to text and back, as C does it, by exact arithmetic that no JVM can vary. */
public final class Numbers {
  /** The significant digits of {@code tostring}. */
  public static final int DIGITS = 14;

  private static final Pattern NUMERAL =
      Pattern.compile(
          "\\s*+([+-]?+)(?:"
              + "(0x(?:[0-9a-f]++\\.?+[0-9a-f]*+|\\.[0-9a-f]++))(p[+-]?+\\d++)?+"
              + "|((?:\\d++\\.?+\\d*+|\\.\\d++)(?:e[+-]?+\\d++)?+)"
              + "|(inf(?:inity)?+)"
              + "|nan(?:\\(\\w*+\\))?+)",
          Pattern.CASE_INSENSITIVE);

  private Numbers() {}

  /** A number at the start of a text, and the index after it. */
  public record Prefix(double value, int end) {}

  /**
   * Like {@code %.17g} for 17 digits. The sign of NaN depends on the processor, and is left out.
   */
  public static String format(double number, int digits) {
    if (isShortInteger(number, digits)) {
      return Long.toString((long) number);
    }
    String sign = isNegative(number) ? "-" : "";
    return sign
        + (Double.isFinite(number) ? general(Math.abs(number), digits, false) : nonFinite(number));
  }

  static boolean isShortInteger(double number, int digits) {
    return digits >= DIGITS
        && Math.abs(number) < 1e14
        && Double.compare(number, (double) (long) number) == 0;
  }

  /** True for -0 too, never for NaN. */
  public static boolean isNegative(double number) {
    return Double.compare(number, 0.0) < 0;
  }

  /** The name of an infinity or of NaN, without a sign. */
  public static String nonFinite(double number) {
    return Double.isNaN(number) ? "nan" : "inf";
  }

  /** Like {@code %g}, or {@code %#g} if zeros are kept, for a finite number without a sign. */
  public static String general(double magnitude, int digits, boolean keepZeros) {
    BigDecimal rounded = round(magnitude, digits);
    int exponent = exponent(rounded);
    boolean plain = exponent >= -4 && exponent < digits;
    BigDecimal mantissa = plain ? rounded : rounded.movePointLeft(exponent);
    BigDecimal shown =
        keepZeros
            ? mantissa.setScale(digits - 1 - (plain ? exponent : 0), RoundingMode.HALF_EVEN)
            : mantissa.stripTrailingZeros();
    return shown.toPlainString() + (plain ? "" : exponentSuffix(exponent));
  }

  /** Like {@code %e}, for a finite number without a sign. */
  public static String scientific(double magnitude, int decimals) {
    BigDecimal rounded = round(magnitude, decimals + 1);
    int exponent = exponent(rounded);
    BigDecimal mantissa = rounded.movePointLeft(exponent);
    return mantissa.setScale(decimals, RoundingMode.HALF_EVEN).toPlainString()
        + exponentSuffix(exponent);
  }

  /** Like {@code %f}, for a finite number without a sign. */
  public static String fixed(double magnitude, int decimals) {
    return new BigDecimal(magnitude).setScale(decimals, RoundingMode.HALF_EVEN).toPlainString();
  }

  private static BigDecimal round(double magnitude, int digits) {
    return new BigDecimal(magnitude).round(new MathContext(digits, RoundingMode.HALF_EVEN));
  }

  private static int exponent(BigDecimal number) {
    return number.precision() - number.scale() - 1;
  }

  private static String exponentSuffix(int exponent) {
    return (exponent < 0 ? "e-" : "e+") + (Math.abs(exponent) < 10 ? "0" : "") + Math.abs(exponent);
  }

  /** Like {@code tonumber}: null unless the text is a numeral with only white space around it. */
  public static Double parse(String text) {
    Prefix prefix = parsePrefix(text, 0);
    return prefix != null && isBlankFrom(text, prefix.end()) ? prefix.value() : null;
  }

  /** Whether only white space follows, up to the end or a NUL. */
  public static boolean isBlankFrom(String text, int start) {
    int end = skipSpace(text, start);
    return end == text.length() || text.charAt(end) == 0;
  }

  /** The index of the first character that is no white space. */
  public static int skipSpace(String text, int start) {
    int end = start;
    while (end < text.length() && Ascii.isSpace(text.charAt(end))) {
      end++;
    }
    return end;
  }

  /** As C's {@code strtod}; null if no number begins at the index. */
  public static Prefix parsePrefix(String text, int start) {
    Prefix integer = shortInteger(text, start);
    if (integer != null) {
      return integer;
    }
    Matcher numeral = NUMERAL.matcher(text).region(start, text.length());
    if (!numeral.lookingAt()) {
      return null;
    }
    double magnitude;
    if (numeral.group(2) != null) {
      String exponent = Objects.requireNonNullElse(numeral.group(3), "p0");
      magnitude = Double.parseDouble(numeral.group(2) + exponent);
    } else if (numeral.group(4) != null) {
      magnitude = Double.parseDouble(numeral.group(4));
    } else {
      magnitude = numeral.group(5) != null ? Double.POSITIVE_INFINITY : Double.NaN;
    }
    return new Prefix(numeral.group(1).equals("-") ? -magnitude : magnitude, numeral.end());
  }

  /** The common case, without the regular expression. */
  private static Prefix shortInteger(String text, int start) {
    long value = 0;
    int end = start;
    while (end < text.length() && end - start < 15 && Ascii.isDigit(text.charAt(end))) {
      value = value * 10 + text.charAt(end++) - '0';
    }
    boolean continues =
        end < text.length() && (Ascii.isAlphanumeric(text.charAt(end)) || text.charAt(end) == '.');
    return end == start || continues ? null : new Prefix((double) value, end);
  }

  /** C's cast on x86-64: NaN and numbers out of range give the smallest long. */
  public static long toLong(double number) {
    return number < 0x1p63 ? (long) number : Long.MIN_VALUE;
  }

  /** The nearest number. The lowest bit is kept in the halved value, where it decides ties. */
  public static double fromUnsignedLong(long value) {
    return value >= 0 ? (double) value : 2.0 * (value >>> 1 | value & 1);
  }

  /** C's cast to an unsigned long on x86-64. */
  public static long toUnsignedLong(double number) {
    return number >= 0x1p63 ? toLong(number - 0x1p63) ^ Long.MIN_VALUE : toLong(number);
  }
}
