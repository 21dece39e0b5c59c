package io.raftwood.redis.json;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisSyntaxException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.OptionalLong;
import java.util.function.DoubleBinaryOperator;
import java.util.function.LongBinaryOperator;

/** Arithmetic on numbers. Two integers give an integer, and anything else a double. */
public enum JsonArithmetic {
  ADD(Math::addExact, Double::sum),
  MULTIPLY(Math::multiplyExact, (one, other) -> one * other);

  private static final int DIGITS_MAX = 17;
  private static final int STEPS_PER_DOUBLE = 4000;

  /** Doubles with a decimal exponent between these are printed without one. */
  private static final int PLAIN_MIN = -5;

  private static final int PLAIN_MAX = 15;

  @SuppressWarnings("ImmutableEnumChecker") // a pure function
  private final LongBinaryOperator ofIntegers;

  @SuppressWarnings("ImmutableEnumChecker") // a pure function
  private final DoubleBinaryOperator ofDoubles;

  JsonArithmetic(LongBinaryOperator ofIntegers, DoubleBinaryOperator ofDoubles) {
    this.ofIntegers = ofIntegers;
    this.ofDoubles = ofDoubles;
  }

  /** The result for two numbers. */
  public JsonValue apply(JsonValue one, JsonValue other) {
    return JsonValue.of(Bytes.utf8(text(one, other)), one.steps);
  }

  private String text(JsonValue one, JsonValue other) {
    OptionalLong left = one.integer();
    OptionalLong right = other.integer();
    if (left.isPresent() && right.isPresent()) {
      try {
        return Long.toString(ofIntegers.applyAsLong(left.getAsLong(), right.getAsLong()));
      } catch (ArithmeticException e) {
        throw RedisSyntaxException.of("the result would overflow an integer of 64 bits");
      }
    }
    double result = ofDoubles.applyAsDouble(one.number(), other.number());
    if (!Double.isFinite(result)) {
      throw RedisSyntaxException.of("the result is not a finite number");
    }
    one.steps.accept(STEPS_PER_DOUBLE);
    return (Math.copySign(1.0, result) < 0 ? "-" : "") + shortest(Math.abs(result));
  }

  /** The fewest digits that read back the same. {@link Double#toString} differs between JVMs. */
  private static String shortest(double number) {
    BigDecimal exact = new BigDecimal(number);
    BigDecimal rounded = exact;
    for (int digits = 1; digits <= DIGITS_MAX; digits++) {
      rounded = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
      if (Double.parseDouble(rounded.toString()) == number) {
        break;
      }
    }
    rounded = rounded.stripTrailingZeros();
    int exponent = rounded.precision() - rounded.scale() - 1;
    if (exponent < PLAIN_MIN || exponent > PLAIN_MAX) {
      return rounded.scaleByPowerOfTen(-exponent).toPlainString() + "e" + exponent;
    }
    return rounded.toPlainString() + (rounded.scale() > 0 ? "" : ".0");
  }
}
