package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;

/** {@code admin/nodes/revoke-certificates}: revokes a node's older certificates. On I/O threads. */
public final class CertificateHandler {
  private static final String BEFORE = "before";

  private final ClusterAdmin admin;

  public CertificateHandler(ClusterAdmin admin) {
    this.admin = admin;
  }

  public List<Route> routes() {
    return List.of(
        Route.only("POST", "admin/nodes/revoke-certificates", OutcomeGroup.ADMIN, this::revoke));
  }

  private void revoke(ApiExchange call) {
    String node = AdminParameters.nodeName(call);
    ClusterCommand command = new MembershipCommand.RevokeCertificates(node, seconds(call));
    call.respondWhen(admin.propose(command, call.deadline()), result -> reply(result, node));
  }

  private static long seconds(ApiExchange call) {
    String text = AdminParameters.required(call, BEFORE);
    try {
      long seconds = text.equals("none") ? 0 : Instant.parse(text).getEpochSecond();
      if (seconds >= 0) {
        return seconds;
      }
    } catch (DateTimeException e) {
      // Refused below.
    }
    throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, BEFORE);
  }

  private static Reply reply(ClusterResult result, String node) {
    if (result instanceof ClusterResult.UnknownNode) {
      return Reply.of(Outcome.NO_SUCH_CLUSTER_NODE, node);
    }
    return Reply.of(result instanceof ClusterResult.Accepted ? Outcome.OK : Outcome.NOT_READY);
  }
}
