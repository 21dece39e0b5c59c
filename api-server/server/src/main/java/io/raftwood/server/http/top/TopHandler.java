package io.raftwood.server.http.top;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.admin.AdminHandler;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestParameters;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.http.redis.RedisKeysHandler;
import io.raftwood.server.response.KeySizesResponse;
import io.raftwood.server.response.TopResponse;
import io.raftwood.top.ClusterTop;
import io.raftwood.top.ContainerSizes;
import io.raftwood.top.Cost;
import io.raftwood.top.CostTable;
import io.raftwood.top.RequestSampler;
import io.raftwood.top.SizeTable;
import io.raftwood.top.Subject;
import io.raftwood.top.Subject.Kind;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code admin/top} and {@code admin/sizes}. Both show names of all databases. */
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
    Function<Kind, List<TopResponse.Row>> rows =
        kind ->
            report.costs().ranking(kind, measure, SHOWN).stream().map(TopHandler::cost).toList();
    return AdminHandler.compactJson(
        new TopResponse(
            seconds,
            rows.apply(Kind.NODE),
            rows.apply(Kind.API),
            rows.apply(Kind.DATABASE),
            rows.apply(Kind.USER),
            rows.apply(Kind.KEY),
            report.missing().entrySet().stream()
                .map(node -> new TopResponse.Missing(node.getKey(), node.getValue()))
                .toList()));
  }

  private static TopResponse.Row cost(CostTable.Row row) {
    return new TopResponse.Row(
        subject(row.subject()),
        token(row.subject().kind()),
        row.cost().requests(),
        row.cost().bytesIn(),
        row.cost().bytesOut(),
        TimeUnit.NANOSECONDS.toMicros(row.cost().nanos()));
  }

  private void sizes(ApiExchange call) {
    RawQuery query = call.query();
    SizeScan.Job job =
        new SizeScan.Job(
            PARAMETERS.required(query, "job", JOB_BYTES_MAX),
            PARAMETERS.raw(query, "db").isPresent()
                ? DatabaseSet.of(RedisKeysHandler.database(call, query))
                : DatabaseSet.ALL,
            PARAMETERS.decoded(query, "prefix", Subject.NAME_BYTES_MAX).orElse(Bytes.EMPTY),
            PARAMETERS.decoded(query, "separator", SEPARATOR_BYTES_MAX).orElse(Bytes.utf8(":")));
    RequestOptions options =
        RequestParameters.readOptions(call, Optional.empty(), reads.executor());
    call.respondFrom(reads, () -> scans.advance(job, options, TopHandler::progress));
  }

  private static Reply progress(SizeScan scan) {
    SizeTable table = scan.table();
    Optional<ContainerSizes> tables = scan.containers().tables();
    Optional<ContainerSizes> trees = scan.containers().trees();
    return AdminHandler.compactJson(
        new KeySizesResponse(
            scan.isDone(),
            table.keys(),
            table.bytes()
                + tables.map(ContainerSizes::bytes).orElse(0L)
                + trees.map(ContainerSizes::bytes).orElse(0L),
            scan.unmeasured(),
            table.isPruned(),
            table.largestFolders().stream()
                .map(row ->
                    new KeySizesResponse.Prefix(subject(row.subject()), row.bytes(), row.keys()))
                .toList(),
            table.largestKeys().stream()
                .map(row -> new KeySizesResponse.Key(subject(row.subject()), row.bytes()))
                .toList(),
            tables.map(TopHandler::containers),
            trees.map(TopHandler::containers)));
  }

  private static KeySizesResponse.Containers containers(ContainerSizes sizes) {
    return new KeySizesResponse.Containers(
        sizes.count(),
        sizes.bytes(),
        sizes.isEstimated(),
        sizes.largest().stream()
            .map(row ->
                new KeySizesResponse.Container(
                    subject(row.subject()), row.bytes(), row.records(), row.estimated()))
            .toList());
  }

  private static TopResponse.Subject subject(Subject subject) {
    Optional<Bytes> name =
        Optional.of(subject.name()).filter(any -> subject.kind() != Kind.DATABASE);
    boolean isText = subject.name().isUtf8(0, subject.name().length());
    return new TopResponse.Subject(
        Optional.of(subject.database()).filter(number -> number != Subject.NO_DATABASE),
        name.filter(any -> isText).map(Bytes::toUtf8),
        name.filter(any -> !isText)
            .map(Bytes::unsafeArray)
            .map(Base64.getEncoder()::encodeToString),
        Optional.of(subject.mayBeCut()).filter(cut -> cut));
  }

  private static String token(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
