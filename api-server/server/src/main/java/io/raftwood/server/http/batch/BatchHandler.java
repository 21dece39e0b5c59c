package io.raftwood.server.http.batch;

import io.raftwood.raft.Bundle;
import io.raftwood.raft.ClientKey;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.ErrorMapper;
import io.raftwood.server.http.call.Guard;
import io.raftwood.server.http.call.HttpMetrics;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.OutcomeTable;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * {@code batch}: many calls in one request, each with the response that it would get alone. Runs on
 * I/O threads.
 */
public final class BatchHandler {
  private static final Set<OutcomeGroup> FAMILIES =
      EnumSet.of(
          OutcomeGroup.READ,
          OutcomeGroup.SCORE,
          OutcomeGroup.PUT,
          OutcomeGroup.DEL,
          OutcomeGroup.INCR,
          OutcomeGroup.COMPARE,
          OutcomeGroup.COMPARE_MEMBER,
          OutcomeGroup.CACHE_READ,
          OutcomeGroup.CACHE_WRITE,
          OutcomeGroup.TREE,
          OutcomeGroup.TREE_READ);

  /**
   * Calls whose duration grows with their page: they have their own threads and are not batched.
   */
  private static final Set<String> TAKE_LONG =
      Set.of("dt/load", "dt/range", "dt/count", "dt/list", "dt/node");

  private final Map<String, Route> calls;
  private final Supplier<Bundle> bundles;
  private final OutcomeTable table;
  private final HttpMetrics metrics;
  private final BooleanSupplier crowded;

  /**
   * Serves calls of {@code routes}.
   *
   * @param bundles creates the bundles that carry commands
   * @param crowded whether the response budget is exhausted
   */
  public BatchHandler(
      List<Route> routes,
      Supplier<Bundle> bundles,
      OutcomeTable table,
      HttpMetrics metrics,
      BooleanSupplier crowded) {
    calls = calls(routes, FAMILIES);
    this.bundles = bundles;
    this.table = table;
    this.metrics = metrics;
    this.crowded = crowded;
  }

  /** The routes in {@code groups} that a line may call, by operation name. */
  static Map<String, Route> calls(List<Route> routes, Set<OutcomeGroup> groups) {
    Map<String, Route> calls = new HashMap<>();
    for (Route route : routes) {
      if (groups.contains(route.family()) && !TAKE_LONG.contains(route.operation())) {
        calls.put(route.operation(), route);
      }
    }
    return calls;
  }

  public List<Route> routes() {
    return List.of(new Route("/batch", "batch", OutcomeGroup.BATCH, true, "POST", this::batch));
  }

  private void batch(ApiExchange call) {
    boolean atomic = atomic(call.query());
    Optional<ClientKey> key = IdempotencyKey.given(call);
    if (key.isEmpty()) {
      Guard.IDEMPOTENCY_KEY.refuseMisspelled(call.query().names());
    }
    if (call.body().isEmpty()) {
      throw new RequestRefusedException(Outcome.MISSING_PARAMETER, "body");
    }
    BatchFormat form = BatchFormat.of(call.header("Content-Type"));
    List<BatchLine> lines =
        form.read(call, () -> new BatchFields(calls)).stream()
            .map(line -> key.map(line::under).orElse(line))
            .toList();
    BatchResponses responses = new BatchResponses(table, metrics, form.responses());
    admitted(call, lines)
        .whenComplete((refusals, failure) -> {
          if (failure != null) {
            call.executor().execute(() -> call.respond(ErrorMapper.reply(failure)));
          } else if (atomic) {
            new AtomicBatch(call, lines, responses).run(bundles.get(), refusals);
          } else {
            new BatchRun(call, lines, responses, crowded).run(bundles, refusals);
          }
        });
  }

  private static boolean atomic(RawQuery query) {
    if (query.first("atomic").isEmpty()) {
      Guard.ATOMIC.refuseMisspelled(query.names());
    }
    String text = query.first("atomic").orElse("false");
    if (query.repeats("atomic") || !text.equals("true") && !text.equals("false")) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "atomic");
    }
    return text.equals("true");
  }

  /**
   * The rejection of lines in different groups. No group sees it, so none can correct an old map.
   */
  static RequestRefusedException apart(ApiExchange call, String why) {
    return call.database() != 0 && call.mayLackPins()
        ? new RequestRefusedException(Outcome.NOT_READY, "")
        : new RequestRefusedException(Outcome.NOT_ATOMIC, why);
  }

  /** The rejection for each access that a line needs and the caller lacks. */
  static CompletableFuture<Map<Access, Reply>> admitted(ApiExchange call, List<BatchLine> lines) {
    CompletableFuture<Map<Access, Reply>> all = CompletableFuture.completedFuture(Map.of());
    Set<Access> needed = EnumSet.noneOf(Access.class);
    lines.forEach(line -> needed.add(line.route().access()));
    for (Access access : needed) {
      all = all.thenCombine(call.verdict(access), (others, reply) -> with(others, access, reply));
    }
    return all;
  }

  private static Map<Access, Reply> with(Map<Access, Reply> others, Access access, Reply verdict) {
    if (verdict.outcome() == Outcome.OK) {
      return others;
    }
    Map<Access, Reply> refusals = new HashMap<>(others);
    refusals.put(access, verdict);
    return refusals;
  }
}
