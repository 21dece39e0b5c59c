package io.raftwood.server.http.admin;

import static io.raftwood.server.http.admin.AdminHandler.compactJson;

import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.BackupView;
import io.raftwood.backup.BackupViews;
import io.raftwood.backup.Backups;
import io.raftwood.backup.HistoryViews;
import io.raftwood.backup.NoSuchViewException;
import io.raftwood.backup.WriteHolds;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RecoveryTarget;
import io.raftwood.raft.RecoveryWindow;
import io.raftwood.raft.apply.Position;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.BackupHistoryResponse;
import io.raftwood.server.response.BackupHistoryResponse.Window;
import io.raftwood.server.response.ReplayResponse;
import io.raftwood.server.response.ViewResponse;
import io.raftwood.slot.SlotRange;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * {@code admin/backup/...}: reads what this node's replicas hold, page by page from a point-in-time
 * view. Requests are read on I/O threads and executed on {@link LongReads}.
 */
public final class BackupHandler {
  /** Bounds the memory of one page; a client may request smaller pages. */
  private static final int PAGE_BYTES_MAX = 4 << 20;

  private final BackupViews views;
  private final WriteHolds holds;
  private final HistoryViews past;
  private final LongReads reads;

  /** Reads the views of {@code backups}. */
  public BackupHandler(Backups backups, LongReads reads) {
    this.views = backups.views();
    this.holds = backups.holds();
    this.past = backups.past();
    this.reads = reads;
  }

  public List<Route> routes() {
    return Stream.of(
            // Counts as a change, so that the audit log shows each backup.
            Route.only("POST", "admin/backup/begin", OutcomeGroup.ADMIN, this::begin),
            Route.only("POST", "admin/backup/renew", OutcomeGroup.ADMIN, this::renew).readOnly(),
            Route.only("POST", "admin/backup/hold", OutcomeGroup.ADMIN, this::hold).readOnly(),
            Route.only("POST", "admin/backup/open", OutcomeGroup.ADMIN, this::open).readOnly(),
            Route.only("POST", "admin/backup/release", OutcomeGroup.ADMIN, this::release)
                .readOnly(),
            Route.only("GET", "admin/backup/history", OutcomeGroup.ADMIN, this::history),
            Route.only("POST", "admin/backup/replay", OutcomeGroup.ADMIN, this::replay).readOnly(),
            Route.withBody("admin/backup/page", OutcomeGroup.ADMIN, this::page).readOnly(),
            Route.only("POST", "admin/backup/end", OutcomeGroup.ADMIN, this::end).readOnly())
        .map(route -> route.with(Access.BACKUP))
        .toList();
  }

  private void begin(ApiExchange call) {
    String group = AdminParameters.required(call, "group");
    call.respondFrom(
        reads,
        () -> views.begin(group, call.deadline(), reads.executor()).thenApply(this::withCount));
  }

  private Reply withCount(BackupView view) {
    return compactJson(described(view, Optional.of(views.count(view.id()))));
  }

  private void renew(ApiExchange call) {
    call.respond(Reply.of(views.renew(backup(call)) ? Outcome.OK : Outcome.OVERLOADED));
  }

  private void hold(ApiExchange call) {
    call.respondWhen(holds.hold(backup(call), limit(call)), AdminHandler::compactJson);
  }

  private void release(ApiExchange call) {
    holds.release(backup(call));
    call.respond(Reply.of(Outcome.OK));
  }

  /** Leaves out the groups that have no view here in time: other nodes have them too. */
  private void open(ApiExchange call) {
    String backup = backup(call);
    Deadline deadline = Deadline.after(limit(call));
    List<String> groups = List.of(AdminParameters.required(call, "groups").split(",", -1));
    if (groups.size() > SlotRange.ALL.to() || Set.copyOf(groups).size() < groups.size()) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "groups");
    }
    call.respondFrom(
        reads,
        () -> {
          Queue<BackupView> opened = new ConcurrentLinkedQueue<>();
          return CompletableFuture.allOf(
                  groups.stream()
                      .map(group -> views.begin(backup, group, deadline, reads.executor()))
                      .map(view -> view.thenAccept(opened::add))
                      .toArray(CompletableFuture<?>[]::new))
              .handle((all, leftOut) ->
                  compactJson(opened.stream().map(BackupHandler::described).toList()));
        });
  }

  private void history(ApiExchange call) {
    call.respondFrom(reads, () -> CompletableFuture.completedFuture(compactJson(kept())));
  }

  private BackupHistoryResponse kept() {
    HistoryViews.Kept kept = past.kept();
    Map<String, List<Window>> groups = new LinkedHashMap<>();
    kept.groups()
        .forEach(
            (group, all) -> groups.put(group, all.stream().map(BackupHandler::window).toList()));
    return new BackupHistoryResponse(kept.bytes(), groups, kept.maxBytes(), kept.retentionMillis());
  }

  private static Window window(RecoveryWindow one) {
    return new Window(one.fromIndex(), one.fromMillis(), one.open(), one.toIndex(), one.toMillis());
  }

  private void replay(ApiExchange call) {
    boolean byTime = AdminParameters.optional(call, "time").isPresent();
    if (byTime && AdminParameters.optional(call, "index").isPresent()) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "time");
    }
    long limit = AdminParameters.number(call, byTime ? "time" : "index", RecoveryTarget.ANY - 1);
    RecoveryTarget target = byTime ? RecoveryTarget.ofTime(limit) : RecoveryTarget.ofIndex(limit);
    call.respondWhen(
        past.replay(backup(call), AdminParameters.required(call, "group"), target),
        status -> compactJson(ofReplay(status)));
  }

  private static ReplayResponse ofReplay(HistoryViews.Status status) {
    if (status instanceof HistoryViews.Ready ready) {
      var view =
          new ReplayResponse.Ready(described(ready.view()), ready.lagMillis(), ready.leadMillis());
      return new ReplayResponse("ready", Optional.empty(), Optional.of(view), Optional.empty());
    } else if (status instanceof HistoryViews.Running running) {
      var entries = new ReplayResponse.Running(running.done(), running.total());
      return new ReplayResponse(
          "running", Optional.of(entries), Optional.empty(), Optional.empty());
    }
    String reason = ((HistoryViews.Failed) status).reason();
    return new ReplayResponse("failed", Optional.empty(), Optional.empty(), Optional.of(reason));
  }

  private static String backup(ApiExchange call) {
    return AdminParameters.id(call, "backup");
  }

  private static Duration limit(ApiExchange call) {
    return Duration.ofMillis(AdminParameters.number(call, "millis", WriteHolds.LONGEST.toMillis()));
  }

  private static ViewResponse described(BackupView view) {
    return described(view, Optional.empty());
  }

  private static ViewResponse described(BackupView view, Optional<Long> items) {
    Position position = view.position();
    Map<String, Integer> pins = new TreeMap<>();
    view.rule().pins().forEach((database, slot) -> pins.put(database.toString(), slot));
    return new ViewResponse(
        view.id(),
        view.group(),
        position.index(),
        position.term(),
        position.revision(),
        position.clockMillis(),
        view.slots().from(),
        view.slots().to(),
        view.rule().hashTags(),
        Optional.of(pins).filter(all -> !all.isEmpty()),
        view.redisAlone(),
        Optional.of(view.libraries()).filter(has -> has),
        view.restore().map(Bytes::toHex).orElse(""),
        items);
  }

  /** The cursor is sent as the body: it may be too large for a request line. */
  private void page(ApiExchange call) {
    String view = AdminParameters.required(call, "view");
    int family = (int) AdminParameters.number(call, "family", 255);
    int bytes = (int) Math.max(1, AdminParameters.number(call, "bytes", PAGE_BYTES_MAX));
    Bytes after = call.body();
    Optional<String> order = AdminParameters.optional(call, "order");
    if (order.isPresent() && !order.get().equals("stored")) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "order");
    }
    Supplier<ArchivePage> page =
        order.isPresent()
            ? () -> views.pageAsStored(view, family, after, bytes)
            : () -> views.page(view, family, after, bytes);
    call.respondFrom(reads, () -> CompletableFuture.completedFuture(reply(page)));
  }

  private static Reply reply(Supplier<ArchivePage> page) {
    try {
      return Reply.body(Outcome.OK, page.get().encode(), "application/octet-stream");
    } catch (NoSuchViewException e) {
      return Reply.of(Outcome.NO_SUCH_VIEW);
    } catch (MalformedBytesException e) {
      return Reply.of(Outcome.MALFORMED_PARAMETER, "body");
    }
  }

  private void end(ApiExchange call) {
    views.end(AdminParameters.required(call, "view"));
    call.respond(Reply.of(Outcome.OK));
  }
}
