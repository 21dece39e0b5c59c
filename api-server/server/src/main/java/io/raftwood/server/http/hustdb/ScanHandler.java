package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.scan.ClusterScan;
import io.raftwood.kv.scan.ScanCursor;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.HttpSettings;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestParameters;
import io.raftwood.server.http.call.Route;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * {@code scan}: the records of the whole cluster, page by page. An extension of hustdb's API, so
 * parameters are read alike in both modes. Requests are read on I/O threads and executed on {@link
 * LongReads}.
 */
public final class ScanHandler {
  private static final String JSON_TYPE = "application/json";
  private static final int LIMIT_DEFAULT = 100;

  private final KvGroups groups;
  private final LongReads reads;
  private final RequestParameters parameters = new RequestParameters(HustdbDialect.DEFAULT);
  private final int keyBytesMax;

  /** Scans {@code groups}. */
  public ScanHandler(KvGroups groups, LongReads reads, HttpSettings settings) {
    this.groups = groups;
    this.reads = reads;
    this.keyBytesMax = settings.limits().keyBytesMax();
  }

  public List<Route> routes() {
    return List.of(Route.withBody("scan", OutcomeGroup.SCAN, this::scan));
  }

  private void scan(ApiExchange call) {
    ClusterScan.Request request = request(call);
    RequestOptions options =
        RequestParameters.readOptions(call, parameters.consistency(call.query()), reads.executor());
    call.respondFrom(
        reads,
        () ->
            ClusterScan.page(groups, request, options)
                .thenApply(page ->
                    reply(call.database(), request, page.value())
                        .freshAs(page, options.consistency())));
  }

  private ClusterScan.Request request(ApiExchange call) {
    RawQuery query = call.query();
    Bytes table =
        parameters.raw(query, "tb").map(text -> parameters.table(query)).orElse(Bytes.EMPTY);
    Bytes prefix = parameters.decoded(query, "prefix", keyBytesMax).orElse(Bytes.EMPTY);
    long limit = parameters.signed64(query, "limit").orElse(LIMIT_DEFAULT);
    if (limit < 1 || limit > KvLimits.PAGE_RECORDS_MAX) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "limit");
    }
    boolean withValues = !parameters.flag(query, "noval", true);
    Optional<ScanCursor> cursor =
        cursorText(call).map(new CursorText(call.database(), table, prefix)::read);
    return new ClusterScan.Request(table, prefix, cursor, (int) limit, withValues);
  }

  /** A cursor contains a name and may not fit in the request line, so the body may carry it. */
  private Optional<String> cursorText(ApiExchange call) {
    if (call.body().isEmpty()) {
      return parameters.raw(call.query(), "cursor");
    }
    return Optional.of(new String(call.body().unsafeArray(), StandardCharsets.ISO_8859_1).strip());
  }

  private static Reply reply(int database, ClusterScan.Request request, ClusterScan.Page page) {
    String cursor = new CursorText(database, request.table(), request.prefix()).json(page.next());
    return Reply.body(Outcome.OK, ListingJson.ofScan(page.records(), cursor), JSON_TYPE);
  }
}
