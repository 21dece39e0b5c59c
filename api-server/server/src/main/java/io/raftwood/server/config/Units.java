package io.raftwood.server.config;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sizes and times as text: {@code 512MiB}, {@code 500ms}. All units of size are binary. */
public final class Units {
  static final long KIB = 1L << 10;
  static final long MIB = 1L << 20;
  static final long GIB = 1L << 30;

  private static final Pattern NUMBER =
      Pattern.compile("([0-9]{1,18}(?:\\.[0-9]{1,9})?)\\s*([A-Za-z]*)");
  private static final String[] BYTE_UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};
  private static final String[] TIME_UNITS = {"ms", "s", "m", "h", "d"};
  private static final long[] TIME_MILLIS = {1, 1000, 60_000, 3_600_000, 86_400_000};

  private Units() {}

  /**
   * Reads a size; a bare number counts bytes. {@code Mi}, as in Kubernetes, and {@code mb}, as in
   * Redis, are MiB.
   *
   * @throws ConfigException when {@code text} has another form or does not fit 63 bits
   */
  public static long parseBytes(String text) {
    Matcher matcher = match(text, "a size with a unit B, KiB, MiB, GiB or TiB (512MiB)");
    String unit = matcher.group(2);
    long factor = 1;
    for (String name : BYTE_UNITS) {
      if (unit.matches(factor == 1 ? "[Bb]?" : "(?i)" + name.charAt(0) + "(iB|i|B)")) {
        return multiply(matcher.group(1), factor);
      }
      // Java counts these in 1024s, Kubernetes and Redis in 1000s.
      if (unit.equalsIgnoreCase(name.substring(0, 1))) {
        throw new ConfigException("'" + unit + "' is ambiguous: write " + matcher.group(1) + name);
      }
      factor *= 1024;
    }
    throw new ConfigException("'" + unit + "' is not one of the units B, KiB, MiB, GiB, TiB");
  }

  /** With one decimal, for people to read. */
  public static String roundBytes(long bytes) {
    double size = (double) bytes;
    int unit = 0;
    while (size >= KIB && unit < BYTE_UNITS.length - 1) {
      size /= KIB;
      unit++;
    }
    return String.format(Locale.ROOT, "%.1f %s", size, BYTE_UNITS[unit]);
  }

  /** In the largest unit that divides {@code bytes}. */
  static String formatBytes(long bytes) {
    int unit = 0;
    long rest = bytes;
    while (rest != 0 && rest % 1024 == 0 && unit < BYTE_UNITS.length - 1) {
      rest /= 1024;
      unit++;
    }
    return rest + BYTE_UNITS[unit];
  }

  /**
   * Parses a duration; only 0 needs no unit.
   *
   * @throws ConfigException when {@code text} has another form or is above 63 bits of ms
   */
  public static Duration parseDuration(String text) {
    if (text.equals("0")) {
      return Duration.ZERO;
    }
    Matcher matcher = match(text, "a time with a unit ms, s, m, h or d (500ms)");
    String unit = matcher.group(2);
    for (int i = 0; i < TIME_UNITS.length; i++) {
      // M could mean months.
      if (unit.equalsIgnoreCase(TIME_UNITS[i]) && !unit.equals("M")) {
        return Duration.ofMillis(multiply(matcher.group(1), TIME_MILLIS[i]));
      }
    }
    throw new ConfigException(
        unit.isEmpty()
            ? "without a unit: use ms, s, m, h or d"
            : "'" + unit + "' is not one of the units ms, s, m, h, d");
  }

  /** In the largest unit that divides {@code duration}; what is below a millisecond is cut off. */
  public static String formatDuration(Duration duration) {
    long millis = duration.toMillis();
    int unit = 0;
    for (int i = 1; i < TIME_UNITS.length && millis != 0; i++) {
      unit = millis % TIME_MILLIS[i] == 0 ? i : unit;
    }
    return millis / TIME_MILLIS[unit] + TIME_UNITS[unit];
  }

  private static Matcher match(String text, String wanted) {
    Matcher matcher = NUMBER.matcher(text);
    if (!matcher.matches()) {
      throw new ConfigException("not " + wanted);
    }
    return matcher;
  }

  /** Rounds down, but not to 0, which turns some settings off. */
  private static long multiply(String number, long factor) {
    BigDecimal product = new BigDecimal(number).multiply(BigDecimal.valueOf(factor));
    if (product.signum() > 0 && product.compareTo(BigDecimal.ONE) < 0) {
      throw new ConfigException("too small");
    }
    try {
      return product.toBigInteger().longValueExact();
    } catch (ArithmeticException e) {
      throw new ConfigException("too large", e);
    }
  }
}
