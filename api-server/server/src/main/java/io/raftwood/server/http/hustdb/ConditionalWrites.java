package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.KvStore;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.Query;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.transaction.Expectation;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transaction.Condition;
import io.raftwood.raft.transaction.Transaction.Step;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.raft.transaction.Transactions;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.batch.TransactionParts;
import io.raftwood.server.http.call.Preconditions;
import io.raftwood.server.http.call.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Executes a write that has {@link Preconditions} as a transaction. Both of its branches end with a
 * read of the record's revision. Thread-safe.
 */
record ConditionalWrites(KvStore store, Transactions transactions) {
  private static final ResultReply REPLIES = new ResultReply();

  CompletableFuture<Reply> execute(
      Preconditions wanted, RecordId id, KvCommand command, RequestOptions options) {
    // The store only encodes and routes the two steps: its own futures never complete.
    TransactionParts parts = new TransactionParts();
    RequestOptions collected =
        new RequestOptions(
            options.consistency(),
            false,
            options.deadline(),
            Optional.empty(),
            options.executor(),
            Optional.of(parts));
    store.execute(command, collected);
    store.query(new KvQuery.Exist(id), collected);
    Transaction transaction =
        transaction(wanted, parts.parts().get(0).step(), parts.parts().get(1).step());
    parts.dropPayloads();
    return transactions
        .execute(parts.parts().get(0).owner(), transaction, options)
        .thenApply(ended -> reply(ended.value()));
  }

  private static Transaction transaction(Preconditions wanted, Step write, Step read) {
    Query record = new Query(read.family(), read.payload());
    List<Condition> conditions = new ArrayList<>();
    Optional<Preconditions.Tags> listed = wanted.match().filter(tags -> !tags.any());
    if (listed.isPresent()) {
      // All conditions must hold, so "one of these" is the other branch of "none of these".
      listed.get().revisions().stream()
          .filter(revision -> !wanted.exclude(revision))
          .forEach(revision -> conditions.add(isNotAt(record, revision)));
      return new Transaction(conditions, List.of(read), List.of(write, read));
    }
    if (wanted.match().isPresent()) {
      conditions.add(new Condition(true, record, Expectation.EXISTS));
    }
    wanted
        .noneMatch()
        .ifPresent(tags -> {
          if (tags.any()) {
            conditions.add(new Condition(false, record, Expectation.EXISTS));
          }
          tags.revisions().forEach(revision -> conditions.add(isNotAt(record, revision)));
        });
    return new Transaction(conditions, List.of(write, read), List.of(read));
  }

  private static Condition isNotAt(Query record, long revision) {
    return new Condition(false, record, Expectation.ofRevision(revision));
  }

  private static Reply reply(TransactionResult result) {
    return switch (result) {
      case TransactionResult.Done done when done.results().size() == 1 ->
          reply(done.results().getFirst()).as(Outcome.PRECONDITION_FAILED);
      case TransactionResult.Done done ->
          reply(done.results().getFirst()).at(reply(done.results().getLast()).revision());
      case TransactionResult.Refused refused -> reply(refused.result());
      // The results are short, so only other commands of the entry can have left no space.
      default -> Reply.of(Outcome.OVERLOADED);
    };
  }

  private static Reply reply(Bytes result) {
    return KvResultCodec.decode(result).dispatch(REPLIES);
  }
}
