package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transaction.Condition;
import io.raftwood.raft.transaction.Transaction.Step;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.raft.transaction.Transactions;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.batch.TransactionLine.Clause;
import io.raftwood.server.http.batch.TransactionParts.Part;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.ErrorMapper;
import io.raftwood.server.http.call.HttpMetrics;
import io.raftwood.server.http.call.OutcomeTable;
import io.raftwood.server.http.call.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A transaction in flight. Each line is parsed by the handler of its call, which also builds its
 * response; the handlers' commands and queries are sent as one command. Confined to one thread at a
 * time.
 */
final class OpenTransaction {
  private static final Step PROBE =
      new Step(
          false, Family.KV.id(), KvQueryCodec.encode(new KvQuery.Exist(RecordId.key(Bytes.of(0)))));

  private final ApiExchange call;
  private final List<TransactionLine> lines;
  private final ResponseFields fields;
  private final BatchResponses responses;
  private final HttpMetrics metrics;
  private final TransactionParts parts = new TransactionParts();
  private final List<BatchedRequest> calls = new ArrayList<>();

  OpenTransaction(
      ApiExchange call,
      List<TransactionLine> lines,
      ResponseFields fields,
      OutcomeTable table,
      HttpMetrics metrics) {
    this.call = call;
    this.lines = lines;
    this.fields = fields;
    this.responses = new BatchResponses(table, metrics, fields);
    this.metrics = metrics;
  }

  void run(Transactions transactions, Optional<Bytes> idempotencyKey) {
    try {
      lines.forEach(this::begin);

      RequestOptions options =
          new RequestOptions(
              ReadConsistency.LINEARIZABLE,
              false,
              call.deadline(),
              idempotencyKey,
              call.executor());
      Transaction transaction = transaction();
      parts.dropPayloads();
      call.respondWhen(send(transactions, transaction, options), this::reply);
    } catch (RuntimeException e) {
      call.respond(ErrorMapper.reply(e));
    }
  }

  /** Nothing executes before the send, so a handler that responds at once has rejected the line. */
  private void begin(TransactionLine line) {
    BatchedRequest one = new BatchedRequest(call, line.call(), parts, () -> {});
    calls.add(one);
    one.begin();
    Optional<Reply> refusal = one.reply();
    if (refusal.isPresent() && refusal.get().outcome() == Outcome.NOT_READY) {
      throw new RequestRefusedException(Outcome.NOT_READY, "");
    }
    refusal.ifPresent(reply -> refuseIfApart(line, reply));
    if (refusal.isPresent() || parts.parts().size() != calls.size()) {
      String why = refusal.map(reply -> error(line, reply)).orElse("it cannot be one of several");
      throw BatchFormat.malformed(line.call().number(), why);
    }
  }

  /** A single line can have records in several groups, too. */
  private void refuseIfApart(TransactionLine line, Reply refusal) {
    if (refusal.outcome() == Outcome.NOT_ATOMIC) {
      throw BatchHandler.apart(call, "line " + line.call().number() + ": " + refusal.detail());
    }
  }

  private String error(TransactionLine line, Reply refusal) {
    return responses.error(line.call().route(), refusal);
  }

  private CompletableFuture<Replicated<TransactionResult>> send(
      Transactions transactions, Transaction transaction, RequestOptions options) {
    Optional<String> apart = apart();
    if (apart.isPresent()) {
      return recall(transactions, options).thenApply(known -> orRefuse(known, apart.get()));
    }
    transactions.countTogether("/txn", parts.parts().stream().map(Part::owner).toList());
    CompletableFuture<Replicated<TransactionResult>> sent =
        transactions.execute(this::owner, transaction, options);
    return sent.exceptionallyCompose(failure -> {
      Optional<String> parted = apart();
      if (parted.isEmpty()
          || options.idempotencyKey().isEmpty() && !SlotsMovedException.isCauseOf(failure)) {
        return sent;
      }
      return recall(transactions, options)
          .exceptionallyCompose(unanswered -> sent.thenApply(Optional::of))
          .thenApply(known -> orRefuse(known, parted.get()));
    });
  }

  private <T> T orRefuse(Optional<T> known, String why) {
    return known.orElseThrow(() -> BatchHandler.apart(call, why));
  }

  /**
   * The result that is remembered under the idempotency key: the transaction may have been applied
   * before a split parted its records. A probe with the same key gets that result instead of its
   * own. The probe only reads, so it is not remembered, and its length tells the two apart.
   */
  private CompletableFuture<Optional<Replicated<TransactionResult>>> recall(
      Transactions transactions, RequestOptions options) {
    if (options.idempotencyKey().isEmpty()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    int length = at(Clause.THEN).size() == 1 ? 2 : 1;
    Transaction probe = new Transaction(List.of(), Collections.nCopies(length, PROBE), List.of());
    return transactions
        .execute(parts.parts().get(0).owner(), probe, options)
        .thenApply(ended ->
            ended.value() instanceof TransactionResult.Done done
                    && done.unmet() == 0
                    && done.results().size() == length
                ? Optional.empty()
                : Optional.of(ended));
  }

  /** The group of all lines; empty while any line's group is unknown. */
  private Optional<String> owner() {
    List<Optional<String>> groups =
        parts.parts().stream().map(part -> part.owner().get()).distinct().toList();
    if (groups.size() > 1 && apart().isPresent()) {
      throw new SlotsMovedException("the transaction's group");
    }
    return groups.size() == 1 ? groups.get(0) : Optional.empty();
  }

  /** Which lines are in different groups, if any. */
  private Optional<String> apart() {
    for (int i = 1; i < lines.size(); i++) {
      Optional<String> first = groupOf(0);
      Optional<String> other = groupOf(i);
      // A split between the first two look-ups may have moved both lines.
      if (first.isPresent()
          && other.isPresent()
          && !other.equals(first)
          && first.equals(groupOf(0))) {
        return Optional.of(
            "line %d is in %s, line %d in %s"
                .formatted(
                    lines.get(0).call().number(),
                    first.get(),
                    lines.get(i).call().number(),
                    other.get()));
      }
    }
    return Optional.empty();
  }

  private Optional<String> groupOf(int line) {
    return parts.parts().get(line).owner().get();
  }

  private Transaction transaction() {
    List<Condition> conditions = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      TransactionLine line = lines.get(i);
      if (line.place().isCondition()) {
        Step look = parts.parts().get(i).step();
        Query query = new Query(look.family(), look.payload());
        conditions.add(new Condition(line.place() == Clause.IF, query, line.expected()));
      }
    }
    return new Transaction(conditions, steps(Clause.THEN), steps(Clause.ELSE));
  }

  private List<Step> steps(Clause place) {
    return at(place).stream().map(i -> parts.parts().get(i).step()).toList();
  }

  /** The indexes of the lines of one clause. */
  private List<Integer> at(Clause place) {
    List<Integer> found = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).place() == place) {
        found.add(i);
      }
    }
    return found;
  }

  private Reply reply(Replicated<TransactionResult> ended) {
    TransactionResult result = ended.value();
    if (result instanceof TransactionResult.Done done) {
      return done(done, ended.appliedIndex());
    }
    if (result instanceof TransactionResult.Refused refused) {
      int line = at(branch(refused.unmet())).get(refused.step() - 1);
      Reply refusal = reply(line, refused.result(), ended.appliedIndex());
      refuseIfApart(lines.get(line), refusal);
      return Reply.of(
          Outcome.CALL_REFUSED,
          "line " + lines.get(line).call().number() + ": " + error(lines.get(line), refusal));
    }
    return result instanceof TransactionResult.TooLong
        ? Reply.of(Outcome.TOO_LONG, "answers")
        : Reply.of(Outcome.OVERLOADED);
  }

  private static Clause branch(int unmet) {
    return unmet == 0 ? Clause.THEN : Clause.ELSE;
  }

  private Reply done(TransactionResult.Done done, long index) {
    Clause branch = branch(done.unmet());
    String name = branch == Clause.THEN ? "then" : "else";
    metrics.transaction(name);
    fields.begin(200);
    fields.text("branch", name);
    if (done.unmet() > 0) {
      fields.number("unmet-line", conditions().get(done.unmet() - 1).call().number());
    }
    fields.end();
    List<Integer> executed = at(branch);
    for (int i = 0; i < executed.size(); i++) {
      int line = executed.get(i);
      responses.add(lines.get(line).call().route(), reply(line, done.results().get(i), index));
    }
    return responses.reply();
  }

  private List<TransactionLine> conditions() {
    return lines.stream().filter(line -> line.place().isCondition()).toList();
  }

  /** Passes a line's result to its handler, and returns the handler's response. */
  private Reply reply(int line, Bytes result, long index) {
    Part part = parts.parts().get(line);
    part.response().complete(new Replicated<>(result, index, false));
    return calls.get(line).reply().orElseThrow();
  }
}
