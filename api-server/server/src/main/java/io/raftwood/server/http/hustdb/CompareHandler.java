package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.Found;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.compare.CompareStore;
import io.raftwood.kv.compare.Comparison;
import io.raftwood.kv.compare.Comparison.Diverged;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Preconditions;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.List;
import java.util.Optional;

/** hustdb's {@code get2 hget2 zscore2 sismember2}. Runs on I/O threads. */
public final class CompareHandler {
  private static final KvResult.Handler<Reply> REPLIES = new ResultReply();

  private final CompareStore store;
  private final RecordRequests requests;

  /** Compares in {@code store} what {@code requests} name. */
  public CompareHandler(CompareStore store, RecordRequests requests) {
    this.store = store;
    this.requests = requests;
  }

  public List<Route> routes() {
    return List.of(
        Route.any("get2", OutcomeGroup.COMPARE, call -> compare(call, requests.keyId(call))),
        Route.any(
            "hget2",
            OutcomeGroup.COMPARE,
            call -> compare(call, RecordId.field(requests.table(call), requests.key(call)))),
        Route.withBody(
            "zscore2",
            OutcomeGroup.COMPARE,
            call ->
                compare(call, RecordId.scored(requests.table(call), requests.scoredMember(call)))),
        Route.withBody(
            "sismember2",
            OutcomeGroup.COMPARE_MEMBER,
            call -> compare(call, RecordId.member(requests.table(call), requests.member(call)))));
  }

  private void compare(ApiExchange call, RecordId id) {
    RequestOptions options = RequestOptions.linearizable(call.deadline(), call.executor());
    Preconditions wanted = call.preconditions();
    call.respondWhen(store.compare(id, options), found -> wanted.ofRead(reply(found)));
  }

  private static Reply reply(Comparison comparison) {
    return comparison instanceof Diverged
        ? diverged((Diverged) comparison)
        : ((Comparison.Agreed) comparison).record().dispatch(REPLIES);
  }

  private static Reply diverged(Diverged found) {
    Optional<Found> first = found.first().observed().found();
    Optional<Found> second = found.second().observed().found();
    if (first.isEmpty() || second.isEmpty()) {
      return Reply.pair(
          Outcome.DIVERGED_PRESENCE,
          first.map(Found::version).orElse(0L),
          second.map(Found::version).orElse(0L),
          first.map(Found::value).orElse(Bytes.EMPTY),
          second.map(Found::value).orElse(Bytes.EMPTY));
    }
    long version1 = first.get().version();
    long version2 = second.get().version();
    Bytes value = second.get().value();
    if (!first.get().value().equals(value)) {
      return Reply.pair(Outcome.DIVERGED_VALUES, version1, version2, first.get().value(), value);
    }
    // If only the revisions differ, the response has none, and only the alarm reports it.
    return version1 == version2
        ? Reply.value(version1, value)
        : Reply.pair(Outcome.DIVERGED_VERSIONS, version1, version2, Bytes.EMPTY, value);
  }
}
