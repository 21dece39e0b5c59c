package io.raftwood.server.http.batch;

import io.raftwood.raft.transaction.Expectation;

/**
 * One line of a transaction.
 *
 * @param place what the call is for
 * @param call as in a batch
 * @param expected what a condition wants of the record; of no meaning elsewhere
 */
record TransactionLine(Clause place, BatchLine call, Expectation expected) {
  /** What a call is for. */
  enum Clause {
    /** A condition that is to hold. */
    IF,
    /** A condition that is not to hold. */
    IF_NOT,
    /** To be carried out if all conditions are met. */
    THEN,
    /** To be carried out if not. */
    ELSE;

    /** Whether it is a condition. */
    boolean isCondition() {
      return this == IF || this == IF_NOT;
    }
  }
}
