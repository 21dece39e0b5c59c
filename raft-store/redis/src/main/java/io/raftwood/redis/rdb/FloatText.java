package io.raftwood.redis.rdb;

import io.raftwood.redis.json.JsonArithmetic;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Numbers as RedisJSON prints them: with the fewest digits that read back the same in the precision
 * in which it stores them. This does not run at apply, so it may start from the digits of this JVM,
 * which is much faster than a search from one digit up.
 */
final class FloatText {
  private static final int SINGLE_PLAIN_MIN = -6;
  private static final int SINGLE_PLAIN_MAX = 12;
  private static final int HALF_FRACTION_BITS = 10;
  private static final int HALF_EXPONENT_MIN = -14;
  private static final int BFLOAT_FRACTION_BITS = 7;

  private FloatText() {}

  static String ofDouble(double number) {
    return text(
        number,
        () -> {
          BigDecimal enough = BigDecimal.valueOf(number);
          return JsonArithmetic.spelled(
              shortened(enough, enough, digits -> Double.parseDouble(digits) == number));
        });
  }

  static String ofSingle(float number) {
    return text(
        number,
        () ->
            JsonArithmetic.spelled(
                shortened(
                    new BigDecimal(Float.toString(number)),
                    new BigDecimal(number),
                    digits -> Float.parseFloat(digits) == number),
                SINGLE_PLAIN_MIN,
                SINGLE_PLAIN_MAX));
  }

  static String ofHalf(double number) {
    return ofShort(number, HALF_FRACTION_BITS, HALF_EXPONENT_MIN);
  }

  static String ofBfloat(double number) {
    return ofShort(number, BFLOAT_FRACTION_BITS, Float.MIN_EXPONENT);
  }

  private static String text(double number, Supplier<String> digits) {
    RdbInput.require(Double.isFinite(number), "a number is not finite");
    // A BigDecimal has no negative zero.
    return number == 0 ? Double.toString(number) : digits.get();
  }

  /** The shortest rounding of {@code exact} that reads back, as {@code enough} is known to do. */
  private static BigDecimal shortened(
      BigDecimal enough, BigDecimal exact, Predicate<String> readsBack) {
    BigDecimal best = enough.stripTrailingZeros();
    int most = best.precision();
    for (int digits = most; digits > 0; digits--) {
      BigDecimal rounded = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
      if (readsBack.test(rounded.toString())) {
        best = rounded;
      } else if (digits < most) {
        break;
      }
    }
    return best;
  }

  /** A float of 16 bits. RedisJSON leaves a whole one as it is, and rounds a tie away from 0. */
  private static String ofShort(double number, int fractionBits, int exponentMin) {
    if (!Double.isFinite(number) || number == Math.rint(number)) {
      return ofDouble(number);
    }
    BigDecimal exact = new BigDecimal(number);
    for (int digits = 1; ; digits++) {
      BigDecimal rounded = exact.round(new MathContext(digits, RoundingMode.HALF_UP));
      double read = rounded.doubleValue();
      double unit = Math.scalb(1.0, Math.max(Math.getExponent(read), exponentMin) - fractionBits);
      if (Math.rint(read / unit) * unit == number) {
        return JsonArithmetic.spelled(rounded);
      }
    }
  }
}
