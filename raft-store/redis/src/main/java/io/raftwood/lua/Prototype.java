package io.raftwood.lua;

/**
 * A compiled function. Never changed once it is built.
 *
 * @param lines the source line of each instruction
 * @param slots how many stack slots its locals and operands need
 * @param captures for each upvalue a slot of the enclosing function, or the complement of the index
 *     of one of that function's upvalues
 */
record Prototype(
    ChunkName chunkName,
    Instruction[] code,
    int[] lines,
    int parameters,
    Varargs varargs,
    int slots,
    int[] captures) {

  /** How arguments beyond the parameters are handled. */
  enum Varargs {
    DROPPED,
    /** The body reads the extra arguments with {@code ...}. */
    KEPT,
    /** The body has no {@code ...}, and finds them in the table {@code arg}, as in Lua 5.0. */
    IN_TABLE
  }
}
