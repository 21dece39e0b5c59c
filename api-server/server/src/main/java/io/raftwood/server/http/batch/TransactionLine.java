package io.raftwood.server.http.batch;

import io.raftwood.raft.transaction.Expectation;

/**
 * One line of a transaction.
 *
 * @param place the line's clause
 * @param call as in a batch
 * @param expected what a condition expects of the record; unused in other clauses
 */
record TransactionLine(Clause place, BatchLine call, Expectation expected) {
  /** The role of a line in its transaction. */
  enum Clause {
    /** A condition that is to hold. */
    IF,
    /** A condition that is not to hold. */
    IF_NOT,
    /** Executed if all conditions are met. */
    THEN,
    /** Executed if a condition is not met. */
    ELSE;

    boolean isCondition() {
      return this == IF || this == IF_NOT;
    }
  }
}
