package io.raftwood.raft.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.transaction.RecordState;
import io.raftwood.raft.transaction.Transaction;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A state machine whose commands and queries can be parts of a {@link Transaction}. Its methods are
 * called on the apply thread or in a {@link Prefetch}, and depend on what they are given and on
 * nothing else.
 */
public interface TransactionalMachine extends Machine {
  /**
   * Applies a command that is a step of a transaction.
   *
   * @param nextRevision begins another revision, for a command that is made of several
   */
  default Bytes applyWithin(
      ApplyContext context, Bytes command, Supplier<ApplyContext> nextRevision) {
    return apply(context, command);
  }

  /**
   * Evaluates a query in the middle of a transaction. What it sees may be undone: nothing of it may
   * be kept for later queries.
   */
  default Bytes queryWithin(QueryContext context, Bytes query) {
    return query(context, query);
  }

  /** Like {@link #prefetch}, for a condition or a step that reads. */
  default Prefetch prefetchOfQuery(Bytes query) {
    return Prefetch.of(scratch -> queryWithin(scratch.asQuery(), query));
  }

  /** What a condition finds of the record that {@code query} is about; empty if there is none. */
  default Optional<RecordState> find(QueryContext context, Bytes query) {
    return finding(queryWithin(context, query));
  }

  /**
   * The record's state, from the reply to a query about it; empty if there is none.
   *
   * @throws CorruptEntryException when it is the reply to another kind of query
   */
  Optional<RecordState> finding(Bytes reply);

  @Override
  boolean isRefusal(Bytes command, Bytes result);
}
