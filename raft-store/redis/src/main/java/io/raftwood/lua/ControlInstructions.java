package io.raftwood.lua;

/** The instructions that count steps, jump, loop, call and return. */
final class ControlInstructions {
  private ControlInstructions() {}

  /** Begins a statement: counts it, and drops all but the locals that are in scope. */
  static Instruction statement(int steps, int locals) {
    return stack -> {
      stack.budget.step(steps);
      stack.top = stack.frame.base + locals;
      if (stack.budget.isCensusDue()) {
        stack.interpreter.takeCensus();
      }
    };
  }

  /** Drops the values from a slot on. */
  static Instruction truncate(int slot) {
    return stack -> stack.top = stack.frame.base + slot;
  }

  static Instruction jump(Label target) {
    return stack -> stack.frame.pc = target.pc;
  }

  static Instruction jumpIfFalse(Label target) {
    return stack -> {
      if (!Values.isTrue(stack.pop())) {
        stack.frame.pc = target.pc;
      }
    };
  }

  /** Jumps and keeps the left operand if it decides an {@code and} or {@code or}; else pops it. */
  static Instruction shortCircuit(boolean deciding, Label target) {
    return stack -> {
      if (Values.isTrue(stack.peek()) == deciding) {
        stack.frame.pc = target.pc;
      } else {
        stack.pop();
      }
    };
  }

  /**
   * Checks index, limit and step, which lie from the slot on, and takes the index one step back.
   */
  static Instruction prepareNumericFor(int slot) {
    return stack -> {
      double initial = forNumber(stack, slot, "initial value");
      stack.setLocal(slot + 1, forNumber(stack, slot + 1, "limit"));
      double step = forNumber(stack, slot + 2, "step");
      stack.setLocal(slot + 2, step);
      stack.setLocal(slot, initial - step);
    };
  }

  private static double forNumber(CallStack stack, int slot, String role) {
    Double number = Values.toNumber(stack.local(slot), stack.budget);
    if (number == null) {
      throw LuaError.here("'for' " + role + " must be a number");
    }
    return number;
  }

  /** Pushes the loop variable's next value, or leaves the loop. */
  static Instruction nextNumericFor(int slot, Label exit) {
    return stack -> {
      double step = (Double) stack.local(slot + 2);
      double limit = (Double) stack.local(slot + 1);
      Double index = (Double) stack.local(slot) + step;
      if (step > 0 ? index <= limit : limit <= index) {
        stack.setLocal(slot, index);
        stack.push(index);
      } else {
        stack.frame.pc = exit.pc;
      }
    };
  }

  /** After the iterator's call: its first result becomes the control value, or ends the loop. */
  static Instruction nextGenericFor(int slot, Label exit) {
    return stack -> {
      Object first = stack.local(slot + 3);
      if (first == null) {
        stack.frame.pc = exit.pc;
      } else {
        stack.setLocal(slot + 2, first);
      }
    };
  }

  static Instruction call(int slot, int wanted, Variable function) {
    return stack -> stack.call(stack.frame.base + slot, wanted, function);
  }

  static Instruction tailCall(int slot, Variable function) {
    return stack -> stack.tailCall(stack.frame.base + slot, function);
  }

  static Instruction returnFrom(int slot) {
    return stack -> stack.returnFrom(stack.frame.base + slot);
  }
}
