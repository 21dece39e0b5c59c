package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Deadline;
import io.raftwood.server.client.AuditedRemoval;
import io.raftwood.server.client.Reservation;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.ErrorMapper;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.Parameter;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.Reply;
import io.raftwood.top.Subject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A line of a batch as its handler sees it. Any thread may respond. */
final class BatchedRequest implements ApiExchange {
  private final ApiExchange batch;
  private final BatchLine line;
  private final Bundle bundle;
  private final UnaryOperator<Reply> kept;
  private final Runnable responded;
  private final boolean atomic;
  private final AtomicReference<Reply> reply = new AtomicReference<>();
  private volatile Optional<AuditedRemoval> removal = Optional.empty();

  /**
   * A call within {@code batch}, whose calls take effect all or none.
   *
   * @param responded runs once when there is a {@link #reply}
   */
  BatchedRequest(ApiExchange batch, BatchLine line, Bundle bundle, Runnable responded) {
    this(batch, line, bundle, UnaryOperator.identity(), responded, true);
  }

  /** An independent call, whose response passes through {@code kept}, which may replace it. */
  BatchedRequest(
      ApiExchange batch,
      BatchLine line,
      Bundle bundle,
      UnaryOperator<Reply> kept,
      Runnable responded) {
    this(batch, line, bundle, kept, responded, false);
  }

  private BatchedRequest(
      ApiExchange batch,
      BatchLine line,
      Bundle bundle,
      UnaryOperator<Reply> kept,
      Runnable responded,
      boolean atomic) {
    this.atomic = atomic;
    this.kept = kept;
    this.batch = batch;
    this.line = line;
    this.bundle = bundle;
    this.responded = responded;
  }

  /** Invokes the route's handler. */
  void begin() {
    try {
      line.route().handler().accept(this);
    } catch (RuntimeException e) {
      respond(ErrorMapper.reply(e));
    }
  }

  /** The response; empty until there is one. */
  Optional<Reply> reply() {
    return Optional.ofNullable(reply.get());
  }

  @Override
  public String operation() {
    return line.route().operation();
  }

  @Override
  public OptionalInt namedDatabase() {
    return batch.namedDatabase();
  }

  @Override
  public Optional<String> user() {
    return batch.user();
  }

  @Override
  public Optional<ClientKey> inheritedKey() {
    return line.inheritedKey();
  }

  @Override
  public RawQuery query() {
    return line.query();
  }

  @Override
  public Optional<List<Parameter>> parsedForm() {
    return Optional.of(line.form());
  }

  @Override
  public Bytes body() {
    return line.body();
  }

  @Override
  public Optional<String> header(String name) {
    return name.equals(IdempotencyKey.HEADER) ? line.idempotencyKey() : Optional.empty();
  }

  @Override
  public Reservation memory() {
    return batch.memory();
  }

  @Override
  public Deadline deadline() {
    return batch.deadline();
  }

  @Override
  public Executor executor() {
    return batch.executor();
  }

  @Override
  public Optional<Bundle> bundle() {
    return Optional.of(bundle);
  }

  @Override
  public boolean isAtomic() {
    return atomic;
  }

  @Override
  public CompletableFuture<Reply> verdict(Access access) {
    return batch.verdict(access);
  }

  @Override
  public void uses(Subject.Kind kind, Bytes name) {
    batch.uses(kind, name);
  }

  @Override
  public AuditedRemoval audit(String action, String details) {
    AuditedRemoval own = batch.audit(action, details).asLine();
    removal = Optional.of(own);
    return own;
  }

  @Override
  public void respond(Reply said) {
    removal.ifPresent(own -> own.ended(said.outcome()));
    if (reply.compareAndSet(null, kept.apply(said))) {
      responded.run();
    }
  }

  @Override
  public <T> void respondWhen(CompletionStage<T> stage, Function<T, Reply> toReply) {
    stage
        .thenApply(toReply)
        .whenComplete(
            (said, failure) -> respond(failure == null ? said : ErrorMapper.reply(failure)));
  }
}
