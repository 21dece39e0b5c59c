package io.raftwood.server.export;

import io.raftwood.backup.BackupView;
import io.raftwood.backup.BackupViews;
import io.raftwood.backup.Backups;
import io.raftwood.backup.WriteHolds;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.peer.PeerService;
import io.raftwood.raft.Deadline;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Serves {@code BACKUP_VIEWS}: for another node what {@code admin/backup} does for a client. */
public record ViewService(Backups backups, Executor threads) implements PeerService {
  private static final int FORMAT = 1;
  private static final int PAGE_BYTES = 256 << 10;

  /** Ordinals are part of the format. */
  enum Step {
    /** Holds writes back; replies with a {@link View} of each group, named by the group. */
    HOLD,
    /** Opens a view of the group {@code name}; replies with that {@link View}. */
    OPEN,
    RELEASE,
    /** Replies with an {@link io.raftwood.backup.ArchivePage} of the view {@code name}. */
    PAGE,
    RENEW,
    END
  }

  /** {@code family} and {@code after} are for a page. */
  record Request(Step step, String backup, String name, int family, Bytes after) {
    static final Layout<Request> LAYOUT =
        Layout.inFormat(
            FORMAT,
            f ->
                new Request(
                    f.oneOf(Request::step, List.of(Step.values())),
                    f.text(Request::backup),
                    f.text(Request::name),
                    f.u8(Request::family),
                    f.sized(Request::after)));
  }

  /** {@code slots} is how many the view has; after a hold only the revision is known. */
  record View(String name, long revision, long clockMillis, int slots) {
    static final Layout<View> LAYOUT =
        f ->
            new View(
                f.text(View::name),
                f.u64(View::revision),
                f.u64(View::clockMillis),
                f.u16(View::slots));
    static final Layout<List<View>> LIST = f -> f.list(all -> all, LAYOUT);

    static View of(BackupView view) {
      return new View(
          view.id(),
          view.position().revision(),
          view.position().clockMillis(),
          view.slots().to() - view.slots().from());
    }
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    return CompletableFuture.completedFuture(request)
        .thenApply(Request.LAYOUT::decode)
        .thenCompose(this::run);
  }

  private CompletableFuture<Bytes> run(Request request) {
    BackupViews views = backups.views();
    String backup = request.backup;
    return switch (request.step) {
      case HOLD -> backups.holds().hold(backup, WriteHolds.LONGEST).thenApply(ViewService::held);
      case OPEN ->
          views
              .begin(backup, request.name, Deadline.after(WriteHolds.LONGEST), threads)
              .thenApply(view -> View.LAYOUT.encode(View.of(view)));
      case RELEASE -> done(() -> backups.holds().release(backup));
      case PAGE ->
          CompletableFuture.supplyAsync(
              () -> views.page(request.name, request.family, request.after, PAGE_BYTES).encode(),
              threads);
      case RENEW -> done(() -> views.renew(backup));
      case END -> done(() -> views.end(backup));
    };
  }

  private static Bytes held(Map<String, Long> revisions) {
    return View.LIST.encode(
        revisions.entrySet().stream()
            .map(group -> new View(group.getKey(), group.getValue(), 0, 0))
            .toList());
  }

  private static CompletableFuture<Bytes> done(Runnable task) {
    task.run();
    return CompletableFuture.completedFuture(Bytes.EMPTY);
  }
}
