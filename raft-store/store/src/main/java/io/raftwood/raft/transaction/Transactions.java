package io.raftwood.raft.transaction;

import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.ReplicationException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Executes transactions, from any node. Thread-safe; never blocks. */
public interface Transactions {
  /**
   * Executes a transaction in the group that {@code owner} names. The future completes on the
   * options' executor, and fails with a {@link ReplicationException} only.
   */
  CompletableFuture<Replicated<TransactionResult>> execute(
      Supplier<Optional<String>> owner, Transaction transaction, RequestOptions options);

  /** Counts a request that needs all {@code owners} to name one group, for planning splits. */
  default void countTogether(String command, List<Supplier<Optional<String>>> owners) {}
}
