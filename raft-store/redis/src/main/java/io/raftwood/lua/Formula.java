package io.raftwood.lua;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Arithmetic on locals and constants, which is evaluated without the stack and without boxing. It
 * has no effects and costs no steps, so the instructions that it stands for can always run instead.
 */
final class Formula {
  /** Bounds the recursion, and the work that is thrown away if an operand is no number. */
  private static final int INSTRUCTIONS_MAX = 31;

  private static final int NO_SLOT = -1;

  private final int instructions;
  private final int slot;
  private final double constant;

  /** Null for a local or a constant, as are the operands. */
  private final Arithmetic operator;

  private final Formula left;
  private final Formula right;

  private Formula(int slot, double constant, Arithmetic operator, Formula left, Formula right) {
    this.instructions = operator == null ? 1 : left.instructions + right.instructions + 1;
    this.slot = slot;
    this.constant = constant;
    this.operator = operator;
    this.left = left;
    this.right = right;
  }

  /**
   * Replaces the first instruction of each formula by a superinstruction. The others stay, for
   * jumps into the formula, and for operands that need a conversion, a metamethod or an error.
   */
  static Instruction[] fuse(Instruction[] code) {
    Instruction[] fused = code.clone();
    Deque<Formula> operands = new ArrayDeque<>();
    for (int pc = 0; pc < code.length; pc++) {
      Formula formula = endingWith(code[pc], operands);
      if (formula == null || formula.instructions > INSTRUCTIONS_MAX) {
        operands.clear();
        continue;
      }
      operands.push(formula);
      if (formula.operator != null) {
        int first = pc + 1 - formula.instructions;
        fused[first] = formula.superinstruction(code[first]);
      }
    }
    return fused;
  }

  /** Null if {@code last} ends none. A power does not, since it costs steps. */
  private static Formula endingWith(Instruction last, Deque<Formula> operands) {
    return switch (last) {
      case DataInstructions.Constant(Double value) -> new Formula(NO_SLOT, value, null, null, null);
      case DataInstructions.LoadLocal(int local) -> new Formula(local, 0, null, null, null);
      case DataInstructions.Compute(Arithmetic operation, _, _)
          when operation != Arithmetic.POWER && operands.size() >= 2 -> {
        Formula second = operands.pop();
        yield new Formula(NO_SLOT, 0, operation, operands.pop(), second);
      }
      default -> null;
    };
  }

  private Instruction superinstruction(Instruction first) {
    return stack -> {
      double value = compute(stack);
      if (Double.isNaN(value)) {
        first.execute(stack);
      } else {
        stack.push(value);
        stack.frame.pc += instructions - 1;
      }
    };
  }

  /** NaN also if an operand is no number, since every operator passes that on. */
  private double compute(CallStack stack) {
    return operator.apply(left.value(stack), right.value(stack), stack.budget);
  }

  private double value(CallStack stack) {
    if (slot != NO_SLOT) {
      return stack.localValue(slot) instanceof Double number ? number : Double.NaN;
    }
    return operator == null ? constant : compute(stack);
  }
}
