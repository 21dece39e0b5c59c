package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transactions;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.ErrorMapper;
import io.raftwood.server.http.call.Guard;
import io.raftwood.server.http.call.HttpMetrics;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.OutcomeTable;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** {@code txn}: calls that execute atomically if their conditions hold. Runs on I/O threads. */
public final class TransactionHandler {
  private static final Set<OutcomeGroup> FAMILIES =
      EnumSet.of(
          OutcomeGroup.READ,
          OutcomeGroup.SCORE,
          OutcomeGroup.PUT,
          OutcomeGroup.DEL,
          OutcomeGroup.INCR,
          OutcomeGroup.BATCH,
          OutcomeGroup.TREE,
          OutcomeGroup.TREE_READ);

  private final Map<String, Route> calls;
  private final Transactions transactions;
  private final OutcomeTable table;
  private final HttpMetrics metrics;
  private final BooleanSupplier crowded;

  /**
   * Serves calls of {@code routes}.
   *
   * @param crowded whether the response budget is exhausted
   */
  public TransactionHandler(
      List<Route> routes,
      Transactions transactions,
      OutcomeTable table,
      HttpMetrics metrics,
      BooleanSupplier crowded) {
    calls = BatchHandler.calls(routes, FAMILIES);
    this.transactions = transactions;
    this.table = table;
    this.metrics = metrics;
    this.crowded = crowded;
  }

  public List<Route> routes() {
    return List.of(new Route("/txn", "txn", OutcomeGroup.BATCH, true, "POST", this::transaction));
  }

  private void transaction(ApiExchange call) {
    if (call.body().isEmpty()) {
      throw new RequestRefusedException(Outcome.MISSING_PARAMETER, "body");
    }
    if (call.header(IdempotencyKey.HEADER).isEmpty()) {
      Guard.IDEMPOTENCY_KEY.refuseMisspelled(call.query().names());
    }
    BatchFormat form = BatchFormat.of(call.header("Content-Type"));
    List<TransactionLine> lines = form.read(call, () -> new TransactionFields(calls));
    if (lines.size() > Transaction.PARTS_MAX) {
      throw new RequestRefusedException(Outcome.TOO_LONG, "body");
    }
    if (crowded.getAsBoolean() && lines.stream().anyMatch(TransactionHandler::reads)) {
      call.respond(Reply.of(Outcome.OVERLOADED));
      return;
    }
    // The body may be gone once the lines are admitted.
    Optional<Bytes> key = IdempotencyKey.of(call);
    OpenTransaction open = new OpenTransaction(call, lines, form.responses(), table, metrics);
    BatchHandler.admitted(call, lines.stream().map(TransactionLine::call).toList())
        .whenComplete((refusals, failure) -> {
          if (failure != null) {
            call.executor().execute(() -> call.respond(ErrorMapper.reply(failure)));
          } else {
            refusals.values().stream()
                .findFirst()
                .ifPresentOrElse(call::respond, () -> open.run(transactions, key));
          }
        });
  }

  private static boolean reads(TransactionLine line) {
    return !line.call().route().family().writes();
  }
}
