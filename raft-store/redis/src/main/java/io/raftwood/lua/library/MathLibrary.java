package io.raftwood.lua.library;

import io.raftwood.lua.Arguments;
import io.raftwood.lua.Arithmetic;
import io.raftwood.lua.Budget;
import io.raftwood.lua.HostFunction;
import io.raftwood.lua.Interpreter;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.LuaTable;
import io.raftwood.lua.Values;
import java.util.function.DoubleUnaryOperator;

/** The table {@code math}, on {@link StrictMath}, whose results are the same on every JVM. */
final class MathLibrary {
  private static final double RADIANS_PER_DEGREE = Math.PI / 180;
  private static final int TRANSCENDENTAL_STEPS = 4;

  private MathLibrary() {}

  static LuaTable create(Budget budget) {
    LuaTable math = new LuaTable(budget);
    math.put("huge", Double.POSITIVE_INFINITY);
    math.put("pi", Math.PI);
    HostFunction remainder = MathLibrary::remainder;
    return math.define("abs", args -> Math.abs(args.number(1)))
        .define("acos", transcendental(StrictMath::acos))
        .define("asin", transcendental(StrictMath::asin))
        .define("atan", transcendental(StrictMath::atan))
        .define("atan2", args -> StrictMath.atan2(costly(args), args.number(2)))
        .define("ceil", args -> Math.ceil(args.number(1)))
        .define("cos", transcendental(StrictMath::cos))
        .define("cosh", transcendental(StrictMath::cosh))
        .define("deg", args -> args.number(1) / RADIANS_PER_DEGREE)
        .define("exp", transcendental(StrictMath::exp))
        .define("floor", args -> Math.floor(args.number(1)))
        .define("fmod", remainder)
        .define("frexp", args -> splitExponent(args.number(1)))
        .define("ldexp", args -> Math.scalb(args.number(1), args.integer(2)))
        .define("log", transcendental(StrictMath::log))
        .define("log10", transcendental(StrictMath::log10))
        .define("max", args -> extreme(args, 1))
        .define("min", args -> extreme(args, -1))
        .define("mod", remainder)
        .define("modf", args -> splitFraction(args.number(1)))
        .define(
            "pow", args -> Arithmetic.POWER.apply(args.number(1), args.number(2), args.budget()))
        .define("rad", args -> args.number(1) * RADIANS_PER_DEGREE)
        .define("random", MathLibrary::random)
        .define("randomseed", MathLibrary::randomSeed)
        .define("sin", transcendental(StrictMath::sin))
        .define("sinh", transcendental(StrictMath::sinh))
        .define("sqrt", args -> Math.sqrt(args.number(1)))
        .define("tan", transcendental(StrictMath::tan))
        .define("tanh", transcendental(StrictMath::tanh));
  }

  private static HostFunction transcendental(DoubleUnaryOperator function) {
    return args -> function.applyAsDouble(costly(args));
  }

  /** The first argument of a function that is worth several steps. */
  private static double costly(Arguments args) {
    args.budget().step(TRANSCENDENTAL_STEPS);
    return args.number(1);
  }

  private static Object remainder(Arguments args) {
    double dividend = args.number(1);
    double divisor = args.number(2);
    // The division takes a round for each bit of the quotient.
    args.budget().move(Math.max(0, Math.getExponent(dividend) - Math.getExponent(divisor)));
    return dividend % divisor;
  }

  private static double extreme(Arguments args, int direction) {
    double best = args.number(1);
    for (int position = 2; position <= args.count(); position++) {
      double candidate = args.number(position);
      if (direction * candidate > direction * best) {
        best = candidate;
      }
    }
    return best;
  }

  private static Object[] splitFraction(double number) {
    double whole = number < 0 ? Math.ceil(number) : Math.floor(number);
    double fraction = Double.isInfinite(number) ? 0 : number - whole;
    return new Object[] {whole, Double.isNaN(number) ? number : Math.copySign(fraction, number)};
  }

  private static Object[] splitExponent(double number) {
    if (number == 0 || !Double.isFinite(number)) {
      return new Object[] {number, 0.0};
    }
    int shift = Math.abs(number) < Double.MIN_NORMAL ? Double.SIZE : 0;
    int exponent = Math.getExponent(Math.scalb(number, shift)) - shift + 1;
    return new Object[] {Math.scalb(number, -exponent), (double) exponent};
  }

  private static Object random(Arguments args) {
    double fraction = generator(args).nextFraction();
    if (args.count() == 0) {
      return fraction;
    }
    if (args.count() > 2) {
      throw LuaError.inCaller("wrong number of arguments");
    }
    int low = args.count() == 1 ? 1 : args.integer(1);
    int high = args.integer(args.count());
    args.check(low <= high, args.count(), "interval is empty");
    return Math.floor(fraction * (high - (double) low + 1)) + low;
  }

  private static Object randomSeed(Arguments args) {
    generator(args).seed(args.integer(1));
    return Values.NONE;
  }

  private static Rand48 generator(Arguments args) {
    Interpreter interpreter = args.interpreter();
    return interpreter.state(Rand48.class, () -> new Rand48(interpreter.seed()));
  }

  /** POSIX's generator {@code lrand48}. */
  private static final class Rand48 {
    private long state;

    /** Neighbouring seeds of runs must not give neighbouring numbers, so the seed is mixed. */
    Rand48(long seed) {
      long mixed = seed * 0x9E3779B97F4A7C15L;
      state = mixed ^ (mixed >>> 32);
    }

    void seed(int seed) {
      state = ((long) seed << 16) | 0x330E;
    }

    double nextFraction() {
      state = (state * 0x5DEECE66DL + 0xB) & ((1L << 48) - 1);
      return (double) ((state >>> 17) % Integer.MAX_VALUE) / Integer.MAX_VALUE;
    }
  }
}
