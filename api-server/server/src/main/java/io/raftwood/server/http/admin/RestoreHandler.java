package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.RestoreCommand;
import io.raftwood.backup.RestoreResult;
import io.raftwood.backup.RestoreRule;
import io.raftwood.backup.RestoreStore;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.RevisionFloor;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.ImportResponse;
import io.raftwood.server.response.ImportResponse.Unstored;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRule;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code admin/restore/...} and {@code admin/import}: put the items of backups and imports into the
 * groups of the cluster. Every call may be retried. Runs on {@link LongReads}.
 */
public final class RestoreHandler {
  /** Revisions go on from that of a backup. One can become a tree's sequence, which has 53 bits. */
  private static final long REVISION_MAX = 1L << 52;

  /** An import raises a cluster in use for good, whose later backups must stay below that limit. */
  private static final long IMPORTED_REVISION_MAX = REVISION_MAX - (1L << 48);

  private static final Pattern PIN = Pattern.compile("([1-9]|1[0-5]):([0-9]{1,4})");
  private static final int RECORDS = 1;
  private static final Bytes NO_ID = Bytes.wrap(new byte[RestoreCommand.ID_BYTES]);

  private final RestoreStore restores;
  private final ClusterAdmin admin;
  private final LongReads reads;

  /** Puts into {@code restores}. */
  public RestoreHandler(RestoreStore restores, ClusterAdmin admin, LongReads reads) {
    this.admin = admin;
    this.restores = restores;
    this.reads = reads;
  }

  public List<Route> routes() {
    return List.of(
        Route.only("POST", "admin/restore/begin", OutcomeGroup.ADMIN, this::begin),
        withItems("admin/restore/put", this::put),
        Route.only("POST", "admin/restore/end", OutcomeGroup.ADMIN, this::end),
        withItems("admin/import", this::importItems));
  }

  static Route withItems(String path, Consumer<ApiExchange> handler) {
    return new Route("/" + path, path, OutcomeGroup.ADMIN, true, "POST", handler);
  }

  private void begin(ApiExchange call) {
    Bytes id = id(call);
    long revision = floor(call, REVISION_MAX);
    long clock = AdminParameters.number(call, "clock", EntryCodec.STAMP_MILLIS_MAX);
    SlotRule rule = new SlotRule(AdminParameters.flag(call, "hash-tags"), pins(call));
    DatabaseSet unused =
        AdminParameters.optional(call, "unused")
            .map(DatabaseSet::parse)
            .orElse(Optional.of(DatabaseSet.NONE))
            .orElseThrow(() -> new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "unused"));
    // The rule changes only once the cluster has proved empty.
    call.respondFrom(
        reads,
        () ->
            restores
                .begin(id, revision, clock, options(call))
                .thenCompose(begun ->
                    begun.status() == RestoreResult.Status.DONE
                        ? adopt(rule, unused, id, call)
                        : CompletableFuture.completedFuture(reply(begun))));
  }

  /** The backup's cluster has gone on after its {@code revision}. */
  private static long floor(ApiExchange call, long most) {
    long saved = AdminParameters.number(call, "revision", most);
    return RevisionFloor.beyond(saved, System.currentTimeMillis());
  }

  private static Map<Integer, Integer> pins(ApiExchange call) {
    Map<Integer, Integer> pins = new TreeMap<>();
    for (String pin :
        AdminParameters.optional(call, "pins")
            .map(all -> List.of(all.split(",", -1)))
            .orElse(List.of())) {
      Matcher parts = PIN.matcher(pin);
      if (!parts.matches() || Integer.parseInt(parts.group(2)) >= Slot.COUNT) {
        throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "pins");
      }
      pins.put(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
    }
    return pins;
  }

  /**
   * A rejection ends the restore: a split that blocks the rule change would wait for it forever.
   */
  private CompletableFuture<Reply> adopt(
      SlotRule rule, DatabaseSet unused, Bytes id, ApiExchange call) {
    return admin
        .setSlotRule(rule, unused, call.deadline())
        .thenCompose(refusal ->
            refusal.isPresent()
                ? restores
                    .end(id, options(call))
                    .thenApply(ended -> Reply.of(Outcome.CHANGE_REFUSED, refusal.get()))
                : CompletableFuture.completedFuture(
                    reply(RestoreResult.of(RestoreResult.Status.DONE))));
  }

  private void put(ApiExchange call) {
    put(call, id(call), RestoreRule.RESTORE);
  }

  private void importItems(ApiExchange call) {
    if (AdminParameters.optional(call, "revision").isPresent()) {
      raise(call);
      return;
    }
    RestoreRule rule =
        switch (call.query().first("rule").orElse("newer")) {
          case "newer" -> RestoreRule.IMPORT;
          case "overwrite" -> RestoreRule.OVERWRITE;
          case "keep" -> RestoreRule.KEEP;
          case "replace" -> RestoreRule.REPLACE;
          case "continue" -> RestoreRule.CONTINUE;
          case "continue-overwrite" -> RestoreRule.CONTINUE_OVERWRITE;
          default -> throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "rule");
        };
    if (AdminParameters.number(call, "family", 255) == RECORDS) {
      requireNamedTables(call.body());
    }
    put(call, NO_ID, rule);
  }

  /** It is an import without items, so that a node of 1.3.0 accepts it too. */
  private void raise(ApiExchange call) {
    long revision = floor(call, IMPORTED_REVISION_MAX);
    if (!call.body().equals(ArchivePage.encodeItems(List.of()))) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "body");
    }
    respond(
        call,
        () ->
            restores
                .raise(revision, options(call))
                .thenApply(_ -> RestoreResult.of(RestoreResult.Status.DONE)));
  }

  /** An import must not create a table whose name no client can use. A restore is not checked. */
  private static void requireNamedTables(Bytes items) {
    try {
      for (Bytes whole : ArchivePage.decodeItems(items)) {
        Bytes item = DatabaseItem.decode(whole).item();
        if (ElementItem.isOne(item)) {
          // An object may have any name.
          continue;
        }
        RecordId id = RecordItem.decode(item).id();
        if (id.kind().inTable() && !KvLimits.isTable(id.table().toUtf8())) {
          throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "table");
        }
      }
    } catch (MalformedBytesException e) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "body");
    }
  }

  private void put(ApiExchange call, Bytes id, RestoreRule rule) {
    int family = (int) AdminParameters.number(call, "family", 255);
    Bytes body = call.body();
    Optional<Bytes> key = rule == RestoreRule.RESTORE ? Optional.empty() : IdempotencyKey.of(call);
    if (rule.continues() && key.isEmpty()) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, IdempotencyKey.HEADER);
    }
    boolean redisAlone = AdminParameters.flag(call, "redis-alone");
    respond(
        call,
        () ->
            restores.put(
                id,
                rule,
                family,
                ArchivePage.decodeItems(body),
                redisAlone,
                options(call).withKey(key)));
  }

  private void end(ApiExchange call) {
    Bytes id = id(call);
    respond(call, () -> restores.end(id, options(call)));
  }

  private static Bytes id(ApiExchange call) {
    return Bytes.fromHex(AdminParameters.id(call, "id"));
  }

  private RequestOptions options(ApiExchange call) {
    return RequestOptions.linearizable(call.deadline(), reads.executor());
  }

  private void respond(ApiExchange call, Supplier<CompletableFuture<RestoreResult>> work) {
    call.respondFrom(reads, () -> begun(work).thenApply(RestoreHandler::reply));
  }

  private static CompletableFuture<RestoreResult> begun(
      Supplier<CompletableFuture<RestoreResult>> work) {
    try {
      return work.get();
    } catch (MalformedBytesException e) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "body");
    }
  }

  private static ImportResponse counts(RestoreResult result) {
    List<Unstored> unstored =
        result.unstored().stream()
            .map(one -> new Unstored(HexFormat.of().toHexDigits(one.digest()), one.deferred()))
            .toList();
    return new ImportResponse(
        result.written(),
        result.kept(),
        result.expired(),
        result.refused(),
        Optional.of(result.replaced()).filter(count -> count > 0),
        Optional.of(unstored).filter(all -> !all.isEmpty()));
  }

  private static Reply reply(RestoreResult result) {
    switch (result.status()) {
      case NOT_EMPTY:
        return Reply.of(Outcome.NOT_EMPTY);
      case NOT_UNDER_WAY:
        return Reply.of(Outcome.NO_SUCH_RESTORE);
      default:
        return AdminHandler.compactJson(counts(result));
    }
  }
}
