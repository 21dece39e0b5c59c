package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.RequestParameters;
import io.raftwood.server.http.call.Route;
import io.raftwood.slot.Slot;
import java.util.List;

/**
 * hustdb's {@code zrangebyrank zrangebyscore}, their descending forms, and {@code zrank}. Runs on
 * I/O threads; so does the writing of a page, which {@link KvLimits#PAGE_BYTES_MAX} bounds.
 */
public final class ScoreRangeHandler {
  private final RecordRequests requests;
  private final RequestParameters parameters;
  private final RequestParameters exact = new RequestParameters(HustdbDialect.DEFAULT);

  public ScoreRangeHandler(RecordRequests requests) {
    this.requests = requests;
    this.parameters = requests.parameters();
  }

  public List<Route> routes() {
    return List.of(
        Route.any(
            "zrangebyrank", OutcomeGroup.RANK, call -> requests.read(call, byRank(call, false))),
        Route.any(
            "zrangebyscore", OutcomeGroup.RANGE, call -> requests.read(call, byScore(call, false))),
        Route.any(
                "zrevrangebyrank",
                OutcomeGroup.RANK,
                call -> requests.readFresh(call, byRank(call, true)))
            .checkingDatabase(),
        Route.any(
                "zrevrangebyscore",
                OutcomeGroup.RANGE,
                call -> requests.readFresh(call, byScore(call, true)))
            .checkingDatabase(),
        Route.withBody("zrank", OutcomeGroup.SCORE, this::rank).checkingDatabase());
  }

  private void rank(ApiExchange call) {
    KvQuery query =
        new KvQuery.RankOf(
            requests.table(call),
            requests.scoredMember(call),
            exact.flag(call.query(), "reverse", false));
    requests.readFresh(call, query);
  }

  private KvQuery byRank(ApiExchange call, boolean reverse) {
    Bytes table = requests.table(call);
    PageWindow window = window(call, table, reverse);
    return new KvQuery.RangeByRank(
        table, window.offset(), window.size(), window.withValues(), reverse);
  }

  private KvQuery byScore(ApiExchange call, boolean reverse) {
    Bytes table = requests.table(call);
    long min = parameters.requiredSigned64(call.query(), "min");
    long max = parameters.requiredSigned64(call.query(), "max");
    PageWindow window = window(call, table, reverse);
    if (min > max) {
      throw new RequestRefusedException(Outcome.EMPTY_RANGE, "min");
    }
    return new KvQuery.RangeByScore(
        table, min, max, window.offset(), window.size(), window.withValues(), reverse);
  }

  /** The table's slot must lie within {@code start..end}. */
  private PageWindow window(ApiExchange call, Bytes table, boolean reverse) {
    boolean ignored = requests.dialect().strict() && !reverse;
    if (!ignored && exact.flag(call.query(), "reverse", reverse) != reverse) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "reverse");
    }
    PageWindow window = PageWindow.read(parameters, requests.dialect().strict(), call.query());
    if (!window.slots().contains(Slot.of(table))) {
      throw new RequestRefusedException(Outcome.EMPTY_RANGE, "start");
    }
    return window;
  }
}
