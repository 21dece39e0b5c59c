package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transaction.Condition;
import io.raftwood.raft.transaction.Transaction.Step;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.raft.transaction.Transactions;
import io.raftwood.server.http.batch.TransactionLine.Clause;
import io.raftwood.server.http.batch.TransactionParts.Part;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.ErrorMapper;
import io.raftwood.server.http.call.HttpMetrics;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.Outcome;
import io.raftwood.server.http.call.OutcomeTable;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A transaction under way. Each line is read, and in the end answered, by the endpoint of its call;
 * what they would send travels as one command. Confined to one thread at a time.
 */
final class OpenTransaction {
  private final ApiExchange call;
  private final List<TransactionLine> lines;
  private final ResponseFields fields;
  private final BatchResponses answers;
  private final HttpMetrics metrics;
  private final TransactionParts parts = new TransactionParts();
  private final List<BatchedRequest> calls = new ArrayList<>();

  /** Answers {@code call}, whose body holds {@code lines}, by {@code fields}. */
  OpenTransaction(
      ApiExchange call,
      List<TransactionLine> lines,
      ResponseFields fields,
      OutcomeTable table,
      HttpMetrics metrics) {
    this.call = call;
    this.lines = lines;
    this.fields = fields;
    this.answers = new BatchResponses(table, metrics, fields);
    this.metrics = metrics;
  }

  /** Has {@code transactions} carry it out. */
  void run(Transactions transactions) {
    try {
      lines.forEach(this::begin);
      requireOneGroup();
      RequestOptions options =
          new RequestOptions(
              ReadConsistency.LINEARIZABLE,
              false,
              call.deadline(),
              IdempotencyKey.of(call),
              call.executor());
      Transaction transaction = transaction();
      parts.dropPayloads();
      call.answerWhen(
          transactions.execute(parts.parts().get(0).owner(), transaction, options), this::reply);
    } catch (RuntimeException e) {
      call.answer(ErrorMapper.reply(e));
    }
  }

  /** Nothing is done before the transaction leaves: who answers at once has refused the line. */
  private void begin(TransactionLine line) {
    BatchedRequest one = new BatchedRequest(call, line.call(), parts, () -> {});
    calls.add(one);
    one.begin();
    Optional<Reply> refusal = one.reply();
    if (refusal.isPresent() && refusal.get().outcome() == Outcome.NOT_READY) {
      throw new RequestRefusedException(Outcome.NOT_READY, "");
    }
    if (refusal.isPresent() || parts.parts().size() != calls.size()) {
      String why = refusal.map(reply -> error(line, reply)).orElse("it cannot be one of several");
      throw BatchFormat.malformed(line.call().number(), why);
    }
  }

  private String error(TransactionLine line, Reply refusal) {
    return answers.error(line.call().route(), refusal);
  }

  private void requireOneGroup() {
    Optional<String> first = parts.parts().get(0).owner().get();
    for (int i = 1; i < lines.size(); i++) {
      Optional<String> other = parts.parts().get(i).owner().get();
      if (first.isPresent() && other.isPresent() && !other.equals(first)) {
        throw new RequestRefusedException(
            Outcome.NOT_ATOMIC,
            "line %d is in %s, line %d in %s"
                .formatted(
                    lines.get(0).call().number(),
                    first.get(),
                    lines.get(i).call().number(),
                    other.get()));
      }
    }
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

  /** Where in the request the lines of one place stand. */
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
    List<Integer> carriedOut = at(branch);
    for (int i = 0; i < carriedOut.size(); i++) {
      int line = carriedOut.get(i);
      answers.add(lines.get(line).call().route(), reply(line, done.results().get(i), index));
    }
    return answers.reply();
  }

  private List<TransactionLine> conditions() {
    return lines.stream().filter(line -> line.place().isCondition()).toList();
  }

  /** What the endpoint of the line says to its result. */
  private Reply reply(int line, Bytes result, long index) {
    Part part = parts.parts().get(line);
    part.answer().complete(new Replicated<>(result, index, false));
    return calls.get(line).reply().orElseThrow();
  }
}
