package io.raftwood.raft.transaction;

import io.raftwood.bytes.Bytes;
import java.util.List;

/** The result of a {@link Transaction}. */
public sealed interface TransactionResult {
  /**
   * The transaction was executed.
   *
   * @param unmet the first condition that did not hold, counted from 1; 0 = all did
   * @param results of the steps that were executed, in order
   */
  record Done(int unmet, List<Bytes> results) implements TransactionResult {
    public Done {
      results = List.copyOf(results);
    }
  }

  /**
   * A command was refused; nothing was changed.
   *
   * @param unmet as in {@link Done}
   * @param step the command, counted from 1 among the steps of its branch
   * @param result the command's own result
   */
  record Refused(int unmet, int step, Bytes result) implements TransactionResult {}

  /**
   * The transaction exceeded a size limit; nothing was changed. A small one, and any below feature
   * level 7, has this result for its work too.
   */
  record TooLong() implements TransactionResult {}

  /** A large transaction exceeded its limit of memory, or else of work; nothing was changed. */
  record Exceeded(boolean memory) implements TransactionResult {}

  /**
   * Other commands of the log entry have used up its budget. Nothing was changed, and the
   * transaction can be retried: this result is stored only under a retry key.
   */
  record Crowded() implements TransactionResult {}
}
