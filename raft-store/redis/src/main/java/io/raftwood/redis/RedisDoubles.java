package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.StrictNumbers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats doubles as Redis 7.0 does, following C. Pure functions. */
public final class RedisDoubles {
  private static final Pattern INFINITE =
      Pattern.compile("[+-]?inf(inity)?", Pattern.CASE_INSENSITIVE);

  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?(?<digits>[0-9]+(\\.[0-9]*)?|\\.[0-9]+)([eE][+-]?[0-9]+)?");

  private static final Pattern HEXADECIMAL =
      Pattern.compile(
          "[+-]?0[xX](?<digits>[0-9a-fA-F]+(\\.[0-9a-fA-F]*)?|\\.[0-9a-fA-F]+)"
              + "(?<exponent>[pP][+-]?[0-9]+)?");

  private static final Pattern ZERO = Pattern.compile("[0.]*");

  private static final int DIGITS = 17;

  /** Numbers with a lower exponent are written in scientific notation. */
  private static final int EXPONENT_MIN = -4;

  /** Whole numbers below have at most {@link #DIGITS} digits. */
  private static final double WHOLE_END = 1e17;

  private RedisDoubles() {}

  /**
   * A parsed number.
   *
   * @param fits false after an underflow to 0 or an overflow to infinity
   */
  private record Said(double number, boolean fits) {}

  /**
   * Parses a decimal or hexadecimal number or {@code inf}; empty if it is invalid or out of a
   * double's range. Zero has no sign.
   */
  public static OptionalDouble number(Bytes argument) {
    Optional<Said> said = read(argument).filter(Said::fits);
    return said.isPresent() ? OptionalDouble.of(said.get().number) : OptionalDouble.empty();
  }

  /** Like {@link #number}, but an underflow gives 0 and an overflow infinity. */
  public static OptionalDouble nearest(Bytes argument) {
    Optional<Said> said = read(argument);
    return said.isPresent() ? OptionalDouble.of(said.get().number) : OptionalDouble.empty();
  }

  private static Optional<Said> read(Bytes argument) {
    if (argument.length() > StrictNumbers.TEXT_BYTES_MAX) {
      return Optional.empty();
    }
    String text = new String(argument.unsafeArray(), StandardCharsets.ISO_8859_1);
    if (isPlain(text)) {
      return Optional.of(said(text, text));
    }
    if (INFINITE.matcher(text).matches()) {
      boolean negative = text.charAt(0) == '-';
      return Optional.of(
          new Said(negative ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY, true));
    }
    Matcher decimal = DECIMAL.matcher(text);
    if (decimal.matches()) {
      return Optional.of(said(text, decimal.group("digits")));
    }
    Matcher hexadecimal = HEXADECIMAL.matcher(text);
    if (!hexadecimal.matches()) {
      return Optional.empty();
    }
    // C may leave out the exponent, Java may not.
    boolean whole = hexadecimal.group("exponent") == null;
    return Optional.of(said(whole ? text + "p0" : text, hexadecimal.group("digits")));
  }

  /** Whether it is digits with at most one point among them, as nearly all scores are. */
  private static boolean isPlain(String text) {
    int point = text.indexOf('.');
    for (int i = 0; i < text.length(); i++) {
      if (i != point && (text.charAt(i) < '0' || text.charAt(i) > '9')) {
        return false;
      }
    }
    return text.length() > (point < 0 ? 0 : 1);
  }

  private static Said said(String text, String digits) {
    double number = Double.parseDouble(text);
    if (number == 0) {
      return new Said(0, ZERO.matcher(digits).matches());
    }
    return new Said(number, !Double.isInfinite(number));
  }

  /** Like {@link #text(double)}, but whole numbers up to 2^62 are written without an exponent. */
  public static String longText(double number) {
    boolean whole = number == Math.rint(number) && Math.abs(number) <= 1L << Long.SIZE - 2;
    return whole ? Long.toString((long) number) : text(number);
  }

  /** {@code number} with as many as 17 digits: {@code 3 0.5 0.10000000000000001 1e+20 inf}. */
  public static String text(double number) {
    if (Double.isInfinite(number)) {
      return number > 0 ? "inf" : "-inf";
    }
    if (number == Math.rint(number) && Math.abs(number) < WHOLE_END) {
      return Long.toString((long) number);
    }
    BigDecimal rounded =
        new BigDecimal(number)
            .round(new MathContext(DIGITS, RoundingMode.HALF_EVEN))
            .stripTrailingZeros();
    int exponent = rounded.precision() - rounded.scale() - 1;
    if (exponent >= EXPONENT_MIN && exponent < DIGITS) {
      return rounded.toPlainString();
    }
    int size = Math.abs(exponent);
    return rounded.scaleByPowerOfTen(-exponent).toPlainString()
        + (exponent < 0 ? "e-" : "e+")
        + (size < 10 ? "0" : "")
        + size;
  }
}
