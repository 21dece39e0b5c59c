package io.raftwood.server.http.admin;

import io.raftwood.backup.BackupStatus;
import io.raftwood.backup.BackupStatusMachine;
import io.raftwood.backup.BackupStatusStore;
import io.raftwood.raft.Command;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.response.BackupStatusResponse;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Shows and updates the status of scheduled backups. Runs on I/O threads. */
public record BackupStatusHandler(BackupStatusStore store, LongReads reads) {
  public List<Route> routes() {
    return Stream.of(
            Route.only("GET", "admin/backup/status", OutcomeGroup.ADMIN, this::show),
            Route.only("POST", "admin/backup/expect", OutcomeGroup.ADMIN, this::expect),
            Route.only("POST", "admin/backup/complete", OutcomeGroup.ADMIN, this::complete))
        .map(route -> route.with(Access.BACKUP))
        .toList();
  }

  private void show(ApiExchange call) {
    call.respondFrom(reads, () -> CompletableFuture.completedFuture(reply(store.local())));
  }

  private void expect(ApiExchange call) {
    long maxAge = AdminParameters.number(call, "millis", BackupStatus.LONGEST_AGE.toMillis());
    update(call, BackupStatusMachine.expect(maxAge, System.currentTimeMillis()));
  }

  private void complete(ApiExchange call) {
    update(call, BackupStatusMachine.complete(System.currentTimeMillis()));
  }

  private void update(ApiExchange call, Command command) {
    call.respondWhen(store.update(command, call.deadline()), BackupStatusHandler::reply);
  }

  private static Reply reply(BackupStatus status) {
    long due = status.dueMillis();
    boolean overdue = due > 0 && due < System.currentTimeMillis();
    return AdminHandler.json(
        new BackupStatusResponse(time(status.completedMillis()), time(due), overdue));
  }

  private static Optional<String> time(long millis) {
    return millis > 0 ? Optional.of(Instant.ofEpochMilli(millis).toString()) : Optional.empty();
  }
}
