package io.raftwood.redis.json;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.Feature;
import io.raftwood.redis.RedisSyntaxException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;
import java.util.function.DoubleBinaryOperator;

/** Arithmetic on numbers. Two integers give an integer, and anything else a double. */
public enum JsonArithmetic {
  ADD(BigInteger::add, Double::sum),
  MULTIPLY(BigInteger::multiply, (one, other) -> one * other);

  private static final int DIGITS_MAX = 17;
  private static final int STEPS_PER_DOUBLE = 4000;

  /** Doubles with a decimal exponent between these are printed without one. */
  private static final int PLAIN_MIN = -5;

  private static final int PLAIN_MAX = 15;

  @SuppressWarnings("ImmutableEnumChecker") // a pure function
  private final BinaryOperator<BigInteger> ofIntegers;

  @SuppressWarnings("ImmutableEnumChecker") // a pure function
  private final DoubleBinaryOperator ofDoubles;

  JsonArithmetic(BinaryOperator<BigInteger> ofIntegers, DoubleBinaryOperator ofDoubles) {
    this.ofIntegers = ofIntegers;
    this.ofDoubles = ofDoubles;
  }

  /** What becomes of the stored number {@code one} at this feature level. */
  public JsonValue apply(JsonValue one, JsonValue other, int level) {
    return JsonValue.of(Bytes.utf8(text(one, other, level)), one.steps);
  }

  private String text(JsonValue one, JsonValue other, int level) {
    boolean exact = Feature.EXACT_JSON.isEnabledAt(level);
    OptionalLong left = one.integer();
    OptionalLong right = other.integer();
    if (left.isPresent() && right.isPresent()) {
      // RedisJSON lets a signed integer grow into an unsigned one only in an array.
      return integer(
          BigInteger.valueOf(left.getAsLong()),
          BigInteger.valueOf(right.getAsLong()),
          exact && one.isElement());
    }
    if (exact) {
      Optional<String> large =
          one.whole().flatMap(first -> other.whole().map(second -> integer(first, second, true)));
      if (large.isPresent()) {
        return large.get();
      }
    }
    double result = ofDoubles.applyAsDouble(one.number(), other.number());
    if (!Double.isFinite(result)) {
      throw RedisSyntaxException.of("the result is not a finite number");
    }
    one.steps.accept(STEPS_PER_DOUBLE);
    return (Math.copySign(1.0, result) < 0 ? "-" : "") + spelled(shortest(Math.abs(result)));
  }

  private String integer(BigInteger one, BigInteger other, boolean mayBeUnsigned) {
    BigInteger result = ofIntegers.apply(one, other);
    if (result.bitLength() < Long.SIZE || mayBeUnsigned && JsonValue.isUnsigned(result)) {
      return result.toString();
    }
    throw RedisSyntaxException.of("the result would overflow an integer of 64 bits");
  }

  /** The fewest digits that read back the same. {@link Double#toString} differs between JVMs. */
  private static BigDecimal shortest(double number) {
    BigDecimal exact = new BigDecimal(number);
    BigDecimal rounded = exact;
    for (int digits = 1; digits <= DIGITS_MAX; digits++) {
      rounded = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
      if (Double.parseDouble(rounded.toString()) == number) {
        break;
      }
    }
    return rounded;
  }

  /** A double with these digits, as RedisJSON writes it. */
  public static String spelled(BigDecimal digits) {
    return spelled(digits, PLAIN_MIN, PLAIN_MAX);
  }

  /** It has an exponent unless that would be between {@code plainMin} and {@code plainMax}. */
  public static String spelled(BigDecimal digits, int plainMin, int plainMax) {
    BigDecimal number = digits.stripTrailingZeros();
    int exponent = number.precision() - number.scale() - 1;
    if (exponent < plainMin || exponent > plainMax) {
      return number.scaleByPowerOfTen(-exponent).toPlainString() + "e" + exponent;
    }
    return number.toPlainString() + (number.scale() > 0 ? "" : ".0");
  }
}
