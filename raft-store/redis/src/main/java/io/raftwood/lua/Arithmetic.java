package io.raftwood.lua;

/** The binary arithmetic operators. */
public enum Arithmetic {
  ADD("__add"),
  SUBTRACT("__sub"),
  MULTIPLY("__mul"),
  DIVIDE("__div"),
  MODULO("__mod"),
  POWER("__pow");

  private static final int POWER_STEPS = 4;

  final String event;

  Arithmetic(String event) {
    this.event = event;
  }

  public double apply(double a, double b, Budget budget) {
    return switch (this) {
      case ADD -> a + b;
      case SUBTRACT -> a - b;
      case MULTIPLY -> a * b;
      case DIVIDE -> a / b;
      case MODULO -> a - Math.floor(a / b) * b;
      case POWER -> power(a, b, budget);
    };
  }

  private static double power(double base, double exponent, Budget budget) {
    budget.step(POWER_STEPS);
    if (base == 10 && exponent == (short) exponent) {
      // StrictMath is one bit off for some of these, and scripts compare them with numerals.
      budget.step(Math.min(Math.abs((int) exponent), Double.MAX_EXPONENT) / 4);
      return Double.parseDouble("1e" + (int) exponent);
    }
    // Java makes NaN of these, C makes 1.
    boolean one = base == 1 || (base == -1 && Double.isInfinite(exponent));
    return one ? 1 : StrictMath.pow(base, exponent);
  }
}
