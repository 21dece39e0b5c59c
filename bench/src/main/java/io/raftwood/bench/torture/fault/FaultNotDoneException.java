package io.raftwood.bench.torture.fault;

import java.io.IOException;

/** Thrown when a fault has no possible target. The fault has changed nothing. */
final class FaultNotDoneException extends IOException {
  private static final long serialVersionUID = 1L;

  FaultNotDoneException(String why) {
    super(why);
  }
}
