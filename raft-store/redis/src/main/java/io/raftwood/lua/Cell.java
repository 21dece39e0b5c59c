package io.raftwood.lua;

/**
 * A local variable that a closure has captured. The cell replaces the value in the variable's stack
 * slot. The next declaration overwrites the slot, so nothing has to be closed when a scope ends.
 */
final class Cell {
  Object value;

  Cell(Object value) {
    this.value = value;
  }
}
