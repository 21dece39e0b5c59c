package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.scan.PeerListing;
import io.raftwood.kv.scan.PeerStats;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestParameters;
import io.raftwood.server.http.call.Route;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * hustdb's {@code keys hkeys smembers stat stat_all file_count}: what one node's replicas hold. The
 * requests are read on I/O threads and executed on {@link LongReads}.
 */
public final class PeerHandler {
  /** What the original calls files are fixed ranges of slots here. */
  private static final int FILES = 64;

  private static final int FILE_SLOTS = Slot.COUNT / FILES;

  private final KvGroups groups;
  private final LongReads reads;
  private final RequestParameters parameters;
  private final boolean strict;

  /** Lists what {@code groups} hold. */
  public PeerHandler(KvGroups groups, LongReads reads, HustdbDialect dialect) {
    this.groups = groups;
    this.reads = reads;
    this.parameters = new RequestParameters(dialect);
    this.strict = dialect.strict();
  }

  public List<Route> routes() {
    return List.of(
        Route.any("keys", OutcomeGroup.PEER, this::keys),
        Route.any("hkeys", OutcomeGroup.PEER, call -> table(call, RecordKind.HASH_FIELD)),
        Route.any("smembers", OutcomeGroup.PEER, call -> table(call, RecordKind.SET_MEMBER)),
        Route.any("stat", OutcomeGroup.PEER, this::figures),
        Route.any("stat_all", OutcomeGroup.PEER, this::allFigures),
        Route.any("file_count", OutcomeGroup.PEER, this::fileCount));
  }

  private void keys(ApiExchange call) {
    String node = node(call);
    long file = parameters.requiredSigned64(call.query(), "file");
    PageWindow window = PageWindow.read(parameters, strict, call.query());
    if (file < 0 || file >= FILES) {
      throw new RequestRefusedException(Outcome.EMPTY_RANGE, "file");
    }
    int first = (int) file * FILE_SLOTS;
    SlotRange slots = window.slots().intersect(new SlotRange(first, first + FILE_SLOTS));
    KvQuery.ListRecords query =
        new KvQuery.ListRecords(slots, window.offset(), window.size(), window.withValues());
    RequestOptions options = options(call);
    respond(
        call, () -> PeerListing.records(groups, node, query, options), page -> page(page, true));
  }

  private void table(ApiExchange call, RecordKind kind) {
    String node = node(call);
    Bytes table = parameters.table(call.query());
    PageWindow window = PageWindow.read(parameters, strict, call.query());
    KvQuery.ListTable query =
        new KvQuery.ListTable(
            kind, table, window.slots(), window.offset(), window.size(), window.withValues());
    RequestOptions options = options(call);
    respond(call, () -> PeerListing.table(groups, node, query, options), page -> page(page, false));
  }

  private void figures(ApiExchange call) {
    String node = node(call);
    Optional<Bytes> table =
        parameters.raw(call.query(), "tb").map(text -> parameters.table(call.query()));
    RequestOptions options = options(call);
    if (table.isEmpty()) {
      respond(
          call,
          () -> PeerStats.totals(groups, node, options),
          totals -> text(StatsJson.of((KvResult.Totals) totals)));
    } else {
      respond(
          call,
          () -> PeerStats.table(groups, node, table.get(), options),
          PeerHandler::tableFigures);
    }
  }

  private void allFigures(ApiExchange call) {
    String node = node(call);
    RequestOptions options = options(call);
    call.respondFrom(
        reads,
        () ->
            PeerStats.totals(groups, node, options)
                .thenCombine(PeerStats.tables(groups, node, options), this::allFigures));
  }

  /** The count is constant, but the request must fail if the node is unreachable. */
  private void fileCount(ApiExchange call) {
    String node = node(call);
    RequestOptions options =
        RequestParameters.readOptions(call, Optional.of(ReadConsistency.LOCAL), reads.executor());
    call.respondFrom(
        reads,
        () ->
            PeerStats.totals(groups, node, options)
                .thenApply(alive -> text(Bytes.utf8(Integer.toString(FILES)))));
  }

  private String node(ApiExchange call) {
    List<String> nodes = groups.nodes();
    if (nodes.isEmpty()) {
      throw new RequestRefusedException(Outcome.NOT_READY, "");
    }
    // The original reads an empty number as 0; its node, which refuses others, never sees this one.
    boolean first = strict && call.query().last("peer").filter(String::isEmpty).isPresent();
    return nodes.get(
        first ? 0 : (int) parameters.requiredUpTo(nodes.size() - 1L, call.query(), "peer"));
  }

  private RequestOptions options(ApiExchange call) {
    return parameters.readOptions(call, reads.executor());
  }

  private void respond(
      ApiExchange call,
      Supplier<CompletableFuture<Replicated<KvResult>>> read,
      Function<KvResult, Reply> toReply) {
    call.respondFrom(
        reads, () -> read.get().thenApply(found -> fresh(toReply.apply(found.value()), found)));
  }

  /** Adds the replica's applied index, except in strict mode: the original has no such header. */
  private Reply fresh(Reply reply, Replicated<?> found) {
    return reply.read(strict ? -1 : found.appliedIndex(), found.stale());
  }

  private static Reply page(KvResult result, boolean allKinds) {
    if (!(result instanceof KvResult.Page)) {
      return refusal(result);
    }
    List<KvResult.Listed> records = ((KvResult.Page) result).records();
    Bytes json = allKinds ? ListingJson.ofAllKinds(records) : ListingJson.ofTable(records);
    return Reply.listing(records.size(), json);
  }

  private static Reply tableFigures(KvResult result) {
    // A name that groups know as different kinds is shown as the first of them.
    return result instanceof KvResult.Tables
        ? text(StatsJson.of(((KvResult.Tables) result).tables().get(0)))
        : refusal(result);
  }

  private Reply allFigures(Replicated<KvResult> totals, Replicated<KvResult> tables) {
    if (!(tables.value() instanceof KvResult.Tables)) {
      return refusal(tables.value());
    }
    List<KvResult.TableStats> all = ((KvResult.Tables) tables.value()).tables();
    Reply reply = text(StatsJson.of((KvResult.Totals) totals.value(), all));
    return fresh(reply, totals.stale() ? totals : tables);
  }

  private static Reply refusal(KvResult result) {
    if (result instanceof KvResult.Absent) {
      return Reply.of(Outcome.NOT_FOUND);
    }
    return Reply.of(
        result instanceof KvResult.WrongKind ? Outcome.WRONG_KIND : Outcome.PAGE_TOO_LARGE);
  }

  private static Reply text(Bytes body) {
    return Reply.body(Outcome.OK, body, Reply.TEXT);
  }
}
