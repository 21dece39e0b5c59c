package io.raftwood.server.http.hustdb;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.List;

/** hustdb's endpoints for server information. Runs on I/O threads. */
public final class InfoHandler {
  private static final Reply VERSION =
      Reply.body(Outcome.OK, Bytes.utf8("hustdbha 1.7\n"), Reply.TEXT);
  private static final Reply STATUS = Reply.body(Outcome.OK, Bytes.utf8("ok\n"), "text/html");

  private final ClusterAdmin admin;

  /** Asks {@code admin} for the nodes. */
  public InfoHandler(ClusterAdmin admin) {
    this.admin = admin;
  }

  public List<Route> routes() {
    return List.of(
        Route.any("version", OutcomeGroup.INFO, call -> call.respond(VERSION)).with(Access.FREE),
        Route.any("status.html", OutcomeGroup.INFO, call -> call.respond(STATUS)).with(Access.FREE),
        Route.any("peer_count", OutcomeGroup.INFO, call -> call.respond(peerCount())));
  }

  private Reply peerCount() {
    return admin
        .clusterMap()
        .map(map -> Bytes.utf8(Integer.toString(map.primaries().size())))
        .map(count -> Reply.body(Outcome.OK, count, Reply.TEXT))
        .orElseGet(() -> Reply.of(Outcome.NOT_READY));
  }
}
