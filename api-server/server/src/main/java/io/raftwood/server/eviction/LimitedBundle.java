package io.raftwood.server.eviction;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Command;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A bundle that is made while some database is full. If one of its commands has to wait for room,
 * all do, so they keep their order. If none comes, those that add data fail, and in an atomic
 * bundle the others too. Not thread-safe.
 */
final class LimitedBundle implements Bundle {
  private final LimitedClient limits;
  private final Bundle inner;

  /** The commands that {@link #inner} does not have yet. */
  private final List<Held> held = new ArrayList<>();

  /** The replies that a refusal fails. */
  private final List<CompletableFuture<Replicated<Bytes>>> refusable = new ArrayList<>();

  private Optional<Supplier<CompletableFuture<Void>>> admission = Optional.empty();
  private Optional<Object> nextKind = Optional.empty();
  private boolean atomic;

  private record Held(CompletableFuture<Replicated<Bytes>> reply, Runnable add) {}

  LimitedBundle(LimitedClient limits, Bundle inner) {
    this.limits = limits;
    this.inner = inner;
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> add(
      Supplier<Optional<String>> owner, Command command, RequestOptions options) {
    CompletableFuture<Replicated<Bytes>> reply = new CompletableFuture<>();
    OptionalInt full = limits.obstacle(command.family(), command.payload());
    if (full.isPresent()) {
      refusable.add(reply);
      admission = Optional.of(() -> limits.gate().admit(full.getAsInt(), options));
    }
    Optional<Object> kind = nextKind;
    nextKind = Optional.empty();
    held.add(
        new Held(
            reply,
            () -> {
              inner.orderNext(kind);
              inner
                  .add(owner, command, options)
                  .whenComplete((done, failure) -> {
                    if (failure == null) {
                      reply.complete(done);
                    } else {
                      reply.completeExceptionally(failure);
                    }
                  });
            }));
    return reply;
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> add(
      Supplier<Optional<String>> owner, Query query, RequestOptions options) {
    return inner.add(owner, query, options);
  }

  @Override
  public void orderNext(Optional<Object> kind) {
    nextKind = kind;
  }

  @Override
  public void orderNextQuery(Supplier<List<Bytes>> keys) {
    inner.orderNextQuery(keys);
  }

  @Override
  public Optional<String> split() {
    atomic = true;
    held.forEach(one -> refusable.add(one.reply()));
    handOver();
    return inner.split();
  }

  @Override
  public boolean isRolledBack() {
    return inner.isRolledBack();
  }

  @Override
  public void send() {
    admission
        .map(Supplier::get)
        .orElseGet(() -> CompletableFuture.completedFuture(null))
        .whenComplete((_, refusal) -> {
          if (refusal != null) {
            refusable.forEach(reply -> reply.completeExceptionally(refusal));
          }
          if (refusal == null || !atomic) {
            handOver();
            inner.send();
          }
        });
  }

  private void handOver() {
    held.stream().filter(one -> !one.reply().isDone()).forEachOrdered(one -> one.add().run());
    held.clear();
  }
}
