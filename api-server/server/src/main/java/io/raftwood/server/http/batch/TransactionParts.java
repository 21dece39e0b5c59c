package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Command;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.transaction.Transaction.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A bundle that collects a transaction's commands and queries, so that they become one command.
 * Confined to one thread.
 */
public final class TransactionParts implements Bundle {
  private final List<Part> parts = new ArrayList<>();

  /**
   * The command or query of one call.
   *
   * @param owner names the group of its records
   * @param response to be completed with its result
   */
  public record Part(
      Supplier<Optional<String>> owner, Step step, CompletableFuture<Replicated<Bytes>> response) {}

  /** The parts so far, in the order in which they were added. */
  public List<Part> parts() {
    return parts;
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> add(
      Supplier<Optional<String>> owner, Command command, RequestOptions options) {
    return add(owner, new Step(true, command.family(), command.payload()));
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> add(
      Supplier<Optional<String>> owner, Query query, RequestOptions options) {
    return add(owner, new Step(false, query.family(), query.payload()));
  }

  private CompletableFuture<Replicated<Bytes>> add(Supplier<Optional<String>> owner, Step step) {
    Part part = new Part(owner, step, new CompletableFuture<>());
    parts.add(part);
    return part.response();
  }

  /** Drops the payloads, so that they can be freed once the transaction has been encoded. */
  public void dropPayloads() {
    parts.replaceAll(part ->
        new Part(
            part.owner(),
            new Step(part.step().writes(), part.step().family(), Bytes.EMPTY),
            part.response()));
  }

  @Override
  public Optional<String> split() {
    return Optional.empty();
  }

  /** Does nothing: the transaction sends the parts. */
  @Override
  public void send() {
    // see above
  }
}
