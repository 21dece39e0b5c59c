package io.raftwood.lua.library;

import io.raftwood.lua.Arguments;
import io.raftwood.lua.Budget;
import io.raftwood.lua.HostFunction;
import io.raftwood.lua.LuaTable;
import java.util.HexFormat;
import java.util.function.IntBinaryOperator;
import java.util.function.IntUnaryOperator;

/** The table {@code bit}: operations on signed integers of 32 bits. */
final class BitLibrary {
  /** Adding this rounds a number, and leaves its low bits at the end of the mantissa. */
  private static final double ROUNDING_SHIFT = 0x1.8p52;

  private BitLibrary() {}

  static LuaTable create(Budget budget) {
    return new LuaTable(budget)
        .define("tobit", unary(a -> a))
        .define("bnot", unary(a -> ~a))
        .define("bswap", unary(Integer::reverseBytes))
        .define("band", folding((a, b) -> a & b))
        .define("bor", folding((a, b) -> a | b))
        .define("bxor", folding((a, b) -> a ^ b))
        .define("lshift", binary((a, b) -> a << b))
        .define("rshift", binary((a, b) -> a >>> b))
        .define("arshift", binary((a, b) -> a >> b))
        .define("rol", binary(Integer::rotateLeft))
        .define("ror", binary(Integer::rotateRight))
        .define("tohex", BitLibrary::toHex);
  }

  private static int bits(Arguments args, int position) {
    return (int) Double.doubleToLongBits(args.number(position) + ROUNDING_SHIFT);
  }

  private static HostFunction unary(IntUnaryOperator operator) {
    return args -> (double) operator.applyAsInt(bits(args, 1));
  }

  private static HostFunction binary(IntBinaryOperator operator) {
    return args -> (double) operator.applyAsInt(bits(args, 1), bits(args, 2));
  }

  private static HostFunction folding(IntBinaryOperator operator) {
    return args -> {
      int result = bits(args, 1);
      for (int position = args.count(); position > 1; position--) {
        result = operator.applyAsInt(result, bits(args, position));
      }
      return (double) result;
    };
  }

  /** A negative number of digits asks for capitals. */
  private static Object toHex(Arguments args) {
    int value = bits(args, 1);
    long digits = args.count() < 2 ? 8 : bits(args, 2);
    HexFormat format = digits < 0 ? HexFormat.of().withUpperCase() : HexFormat.of();
    return args.budget().string(format.toHexDigits(value, (int) Math.min(8, Math.abs(digits))));
  }
}
