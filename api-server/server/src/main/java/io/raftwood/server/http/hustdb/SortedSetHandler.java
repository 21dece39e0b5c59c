package io.raftwood.server.http.hustdb;

import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommand.ScoreChange;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.Ttl;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Route;
import java.util.List;

/**
 * hustdb's {@code zscore zismember zadd zrem}; the member is the body or {@code key}. Runs on I/O
 * threads.
 */
public final class SortedSetHandler {
  private final RecordRequests requests;

  public SortedSetHandler(RecordRequests requests) {
    this.requests = requests;
  }

  public List<Route> routes() {
    return List.of(
        Route.withBody("zscore", OutcomeGroup.SCORE, this::score),
        Route.withBody("zismember", OutcomeGroup.SCORE, this::isMember),
        Route.withBody("zadd", OutcomeGroup.PUT, this::add),
        Route.withBody("zrem", OutcomeGroup.PUT, this::remove));
  }

  private void score(ApiExchange call) {
    requests.read(call, new KvQuery.Get(id(call)));
  }

  private void isMember(ApiExchange call) {
    requests.read(call, new KvQuery.Exist(id(call)));
  }

  private void add(ApiExchange call) {
    RecordId id = id(call);
    long score = requests.parameters().requiredSigned64(call.query(), "score");
    ScoreChange change = change(requests.parameters().signed64(call.query(), "opt").orElse(0));
    Ttl ttl = change == ScoreChange.SET ? requests.ttl(call) : requests.incrementTtl(call);
    long expected = requests.expectedVersion(call);
    boolean renews = change == ScoreChange.SET && !requests.dialect().strict();
    requests.write(call, id, new KvCommand.SetScore(id, change, score, ttl, expected, renews));
  }

  /** The sign of {@code opt} decides. */
  private static ScoreChange change(long opt) {
    if (opt == 0) {
      return ScoreChange.SET;
    }
    return opt > 0 ? ScoreChange.ADD : ScoreChange.SUBTRACT;
  }

  private void remove(ApiExchange call) {
    RecordId id = id(call);
    requests.write(call, id, new KvCommand.Delete(id, requests.expectedVersion(call)));
  }

  private RecordId id(ApiExchange call) {
    return RecordId.scored(requests.table(call), requests.scoredMember(call));
  }
}
