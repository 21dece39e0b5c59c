package io.raftwood.raft.transaction;

import io.raftwood.bytes.Bytes;
import java.util.List;

/** How a {@link Transaction} ended. */
public sealed interface TransactionResult {
  /**
   * It was carried out.
   *
   * @param unmet the first condition that did not hold, counted from 1; 0 = all did
   * @param results of the steps that were carried out, in order
   */
  record Done(int unmet, List<Bytes> results) implements TransactionResult {
    public Done {
      results = List.copyOf(results);
    }
  }

  /**
   * One of its commands was refused; nothing was changed.
   *
   * @param unmet as in {@link Done}
   * @param step the command, counted from 1 among those that were to be carried out
   * @param result what the command alone would have been answered with
   */
  record Refused(int unmet, int step, Bytes result) implements TransactionResult {}

  /** Its results would be longer than they may be; nothing was changed. */
  record TooLong() implements TransactionResult {}

  /**
   * There was no room for its results beside those of others in the same log entry. Nothing was
   * changed, nor is this remembered: it can be sent again.
   */
  record Crowded() implements TransactionResult {}
}
