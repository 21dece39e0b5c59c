package io.raftwood.server.http.hustdb;

import io.raftwood.admin.SyncStatus;
import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.List;

/**
 * hustdb's {@code sync_status sync_alive}: how many writes lagging nodes missed, and how many they
 * have caught up on. There is no separate sync server that could be down. Runs on I/O threads.
 */
public final class SyncHandler {
  private static final Reply ALIVE = Reply.body(Outcome.OK, Bytes.utf8("ok\n"), Reply.TEXT);

  private final SyncStatus status;

  public SyncHandler(SyncStatus status) {
    this.status = status;
  }

  public List<Route> routes() {
    return List.of(
        Route.any("sync_alive", OutcomeGroup.SYNC, call -> call.respond(ready(ALIVE))),
        Route.any("sync_status", OutcomeGroup.SYNC, call -> call.respond(ready(counts()))));
  }

  private Reply ready(Reply reply) {
    return status.counts().isEmpty() ? Reply.of(Outcome.NOT_READY) : reply;
  }

  private Reply counts() {
    return Reply.body(Outcome.OK, SyncJson.of(status.counts()), Reply.TEXT);
  }
}
