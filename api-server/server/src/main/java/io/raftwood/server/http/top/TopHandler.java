package io.raftwood.server.http.top;

import io.raftwood.bytes.Bytes;
import io.raftwood.json.JsonWriter;
import io.raftwood.kv.DatabaseSet;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestParameters;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.http.redis.RedisKeysHandler;
import io.raftwood.top.ClusterTop;
import io.raftwood.top.Cost;
import io.raftwood.top.CostTable;
import io.raftwood.top.RequestSampler;
import io.raftwood.top.SizeTable;
import io.raftwood.top.Subject;
import io.raftwood.top.Subject.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** {@code admin/top} and {@code admin/sizes}. Both show keys of all databases. */
public final class TopHandler {
  private static final RequestParameters PARAMETERS = new RequestParameters(HustdbDialect.DEFAULT);
  private static final int SECONDS_DEFAULT = 10;
  private static final int SHOWN = 20;
  private static final int SEPARATOR_BYTES_MAX = 16;
  private static final int JOB_BYTES_MAX = 64;

  private final ClusterTop top;
  private final SizeScans scans;
  private final LongReads reads;

  public TopHandler(ClusterTop top, SizeScans scans, LongReads reads) {
    this.top = top;
    this.scans = scans;
    this.reads = reads;
  }

  public List<Route> routes() {
    return List.of(
        Route.only("GET", "admin/top", OutcomeGroup.ADMIN, this::requests),
        Route.only("POST", "admin/sizes", OutcomeGroup.ADMIN, this::sizes).readOnly());
  }

  private void requests(ApiExchange call) {
    long seconds = PARAMETERS.signed64(call.query(), "seconds").orElse(SECONDS_DEFAULT);
    if (seconds < 1 || seconds > RequestSampler.KEPT_SECONDS) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "seconds");
    }
    String sort = PARAMETERS.raw(call.query(), "sort").orElse("requests");
    Cost.Measure measure =
        Stream.of(Cost.Measure.values())
            .filter(one -> token(one).equals(sort))
            .findAny()
            .orElseThrow(() -> new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "sort"));
    call.respondFrom(
        reads,
        () -> top.collect((int) seconds).thenApply(report -> rankings(report, seconds, measure)));
  }

  private static Reply rankings(ClusterTop.Report report, long seconds, Cost.Measure measure) {
    JsonWriter json = new JsonWriter().put("seconds", seconds);
    for (Kind kind : List.of(Kind.NODE, Kind.API, Kind.DATABASE, Kind.USER, Kind.KEY)) {
      json.put(
          token(kind) + "s",
          report.costs().ranking(kind, measure, SHOWN).stream().map(TopHandler::cost).toList());
    }
    List<JsonWriter> missing = new ArrayList<>();
    report
        .missing()
        .forEach(
            (node, reason) ->
                missing.add(new JsonWriter().put("node", node).put("reason", reason)));
    return reply(json.put("missing", missing));
  }

  private static JsonWriter cost(CostTable.Row row) {
    return subject(row.subject())
        .put("kind", token(row.subject().kind()))
        .put("requests", row.cost().requests())
        .put("bytesIn", row.cost().bytesIn())
        .put("bytesOut", row.cost().bytesOut())
        .put("micros", TimeUnit.NANOSECONDS.toMicros(row.cost().nanos()));
  }

  private void sizes(ApiExchange call) {
    RawQuery query = call.query();
    SizeScan.Job job =
        new SizeScan.Job(
            PARAMETERS.required(query, "job", JOB_BYTES_MAX),
            PARAMETERS.raw(query, "db").isPresent()
                ? DatabaseSet.of(RedisKeysHandler.database(query))
                : DatabaseSet.ALL,
            PARAMETERS.decoded(query, "prefix", Subject.NAME_BYTES_MAX).orElse(Bytes.EMPTY),
            PARAMETERS.decoded(query, "separator", SEPARATOR_BYTES_MAX).orElse(Bytes.utf8(":")));
    RequestOptions options =
        RequestParameters.readOptions(call, Optional.empty(), false, reads.executor());
    call.respondFrom(reads, () -> scans.advance(job, options, TopHandler::progress));
  }

  private static Reply progress(SizeScan scan) {
    SizeTable table = scan.table();
    return reply(
        new JsonWriter()
            .literal("done", Boolean.toString(scan.isDone()))
            .put("keys", table.keys())
            .put("bytes", table.bytes())
            .put("unmeasured", scan.unmeasured())
            .literal("pruned", Boolean.toString(table.isPruned()))
            .put(
                "prefixes",
                table.largestFolders().stream()
                    .map(row -> size(row).put("keys", row.keys()))
                    .toList())
            .put("largest", table.largestKeys().stream().map(TopHandler::size).toList()));
  }

  private static JsonWriter size(SizeTable.Row row) {
    return subject(row.subject()).put("bytes", row.bytes());
  }

  private static JsonWriter subject(Subject subject) {
    JsonWriter json = new JsonWriter();
    if (subject.database() != Subject.NO_DATABASE) {
      json.put("database", subject.database());
    }
    if (subject.kind() != Kind.DATABASE) {
      json.put("name", subject.name());
    }
    return subject.mayBeCut() ? json.literal("cut", "true") : json;
  }

  private static String token(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static Reply reply(JsonWriter json) {
    return Reply.body(Outcome.OK, Bytes.utf8(json + "\n"), "application/json");
  }
}
