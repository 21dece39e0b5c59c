package io.raftwood.lua;

/**
 * A parsed expression whose last instruction depends on its use: whether a variable is read or
 * assigned, and how many values a call must leave.
 */
sealed interface Expression {
  /** The name of the expression's value in error messages. */
  default Variable variable() {
    return Variable.UNKNOWN;
  }

  /** A value that is on the stack. */
  record Value(Variable variable) implements Expression {
    static final Value UNNAMED = new Value(Variable.UNKNOWN);
  }

  /** A string constant that is on the stack. As a key it gives its name to the field. */
  record Literal(String text) implements Expression {}

  /**
   * A variable or field.
   *
   * @param operands how many values on the stack say which: two for a field, else none
   */
  record Assignable(Variable variable, int operands, Instruction load, Instruction store)
      implements Expression {}

  /** A call whose function and arguments lie on the stack from the slot on. */
  record Call(int slot, Variable function, int line) implements Expression {}

  /** The expression {@code ...}. */
  record Varargs() implements Expression {}
}
