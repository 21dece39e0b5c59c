package io.raftwood.raft.transaction;

import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.ReplicationException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Carries out transactions, from any node. Thread-safe; never blocks. */
public interface Transactions {
  /**
   * Has the group that {@code owner} names carry out a transaction of its records. The future
   * completes on the options' executor, and fails with a {@link ReplicationException} only.
   */
  CompletableFuture<Replicated<TransactionResult>> execute(
      Supplier<Optional<String>> owner, Transaction transaction, RequestOptions options);

  /**
   * Counts a request that needs all {@code owners} to name one group, for those who plan splits.
   */
  default void countTogether(String command, List<Supplier<Optional<String>>> owners) {}
}
