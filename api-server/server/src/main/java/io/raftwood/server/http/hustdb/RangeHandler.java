package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.Folders;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.scan.ClusterCount;
import io.raftwood.kv.scan.ClusterRangeScan;
import io.raftwood.kv.scan.ScanCursor;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.HttpSettings;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.DatabaseParameter;
import io.raftwood.server.http.call.FormBody;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestParameters;
import io.raftwood.server.http.call.Route;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * {@code range}: the records of the whole cluster in the order of their names, page by page. An
 * extension of hustdb's API, so parameters are read alike in both modes. Runs on I/O threads, the
 * writing of a page too, which {@link KvLimits#RANGE_BYTES_MAX} bounds; only counting has {@link
 * LongReads}.
 */
public final class RangeHandler {
  private static final String JSON_TYPE = "application/json";
  private static final int LIMIT_DEFAULT = 100;

  private final KvGroups groups;
  private final LongReads reads;
  private final RequestParameters parameters = new RequestParameters(HustdbDialect.DEFAULT);
  private final HttpSettings settings;

  /**
   * The parsed request.
   *
   * @param table empty = keys
   * @param from where a page or a count resumes; empty = at the beginning
   */
  private record Asked(
      Bytes table,
      NameRange names,
      boolean reverse,
      CursorText cursors,
      Optional<Folders> folders,
      Optional<ScanCursor> from) {}

  /** Ranges of {@code groups}. */
  public RangeHandler(KvGroups groups, LongReads reads, HttpSettings settings) {
    this.groups = groups;
    this.reads = reads;
    this.settings = settings;
  }

  public List<Route> routes() {
    return List.of(Route.withBody("range", OutcomeGroup.SCAN, this::range));
  }

  private void range(ApiExchange call) {
    RawQuery query = FormBody.parameters(call, settings.limits().parametersMax());
    DatabaseParameter.check(call, query);
    boolean counts = parameters.flag(query, "count", false);
    Asked asked = asked(call.database(), query, counts);
    if (counts) {
      RequestOptions options = options(call, query, reads.executor());
      call.respondFrom(reads, () -> count(asked, options));
      return;
    }
    ClusterRangeScan.Request all =
        new ClusterRangeScan.Request(
            asked.table(),
            asked.names(),
            asked.reverse(),
            limit(query),
            parameters.flag(query, "values", true),
            asked.folders());
    ClusterRangeScan.Request page = asked.from().map(last -> all.behind(last.place())).orElse(all);
    call.respondWhen(
        page(asked.cursors(), page, options(call, query, call.executor())), reply -> reply);
  }

  private RequestOptions options(ApiExchange call, RawQuery query, Executor executor) {
    return RequestParameters.readOptions(call, parameters.consistency(query), executor);
  }

  private CompletableFuture<Reply> page(
      CursorText cursors, ClusterRangeScan.Request request, RequestOptions options) {
    return ClusterRangeScan.page(groups, request, options)
        .thenApply(page -> {
          String next = cursors.json(page.value().last().map(last -> new ScanCursor(0, last)));
          Bytes json = RangeJson.page(page.value().records(), request.folders(), next);
          return Reply.body(Outcome.OK, json, JSON_TYPE).freshAs(page, options.consistency());
        });
  }

  private CompletableFuture<Reply> count(Asked asked, RequestOptions options) {
    return ClusterCount.count(groups, asked.table(), asked.names(), asked.from(), options)
        .thenApply(part -> {
          String next = asked.cursors().json(part.value().next());
          Bytes json = RangeJson.count(part.value().count(), next);
          return Reply.body(Outcome.OK, json, JSON_TYPE).freshAs(part, options.consistency());
        });
  }

  private Asked asked(int database, RawQuery query, boolean counts) {
    Bytes table = RangeParameters.table(query);
    NameRange names = RangeParameters.names(query);
    boolean reverse = parameters.flag(query, "reverse", false);
    ByteWriter selection = new ByteWriter().u8(counts ? 1 : 0).u8(reverse ? 1 : 0);
    selection.sized(names.from()).sized(names.to().orElse(Bytes.EMPTY));
    Optional<Folders> folders = folders(query);
    if (folders.isPresent() && (counts || reverse)) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "separator");
    }
    folders.ifPresent(cut -> selection.varint(cut.start()).sized(cut.separator()));
    CursorText cursors = new CursorText(database, table, selection.toBytes());
    return new Asked(
        table,
        names,
        reverse,
        cursors,
        folders,
        parameters.raw(query, "cursor").map(cursors::read));
  }

  private Optional<Folders> folders(RawQuery query) {
    return parameters
        .decoded(query, "separator", Folders.SEPARATOR_BYTES_MAX)
        .map(separator ->
            new Folders(
                RangeParameters.name(query, "prefix").map(Bytes::length).orElse(0), separator));
  }

  private int limit(RawQuery query) {
    long limit = parameters.signed64(query, "limit").orElse(LIMIT_DEFAULT);
    if (limit < 1 || limit > KvLimits.PAGE_RECORDS_MAX) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "limit");
    }
    return (int) limit;
  }
}
