package io.raftwood.server.http.admin;

import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.NodeSample;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code metrics/history}: the cluster's last hour, from this node's memory. */
public final class RecentMetricsHandler {
  private static final String SECONDS = "seconds";

  private final ClusterAdmin admin;
  private final LongReads longReads;

  /** Asks {@code admin}, and adds up its samples on {@code longReads}. */
  public RecentMetricsHandler(ClusterAdmin admin, LongReads longReads) {
    this.admin = admin;
    this.longReads = longReads;
  }

  public List<Route> routes() {
    return List.of(
        Route.only("GET", "metrics/history", OutcomeGroup.SERVICE, this::history)
            .with(Access.READ_ANYWHERE));
  }

  private void history(ApiExchange call) {
    long seconds =
        call.query().mentions(SECONDS)
            ? AdminParameters.number(call, SECONDS, NodeSample.KEPT_SECONDS)
            : NodeSample.KEPT_SECONDS;
    if (seconds == 0) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, SECONDS);
    }
    call.respondFrom(longReads, () -> CompletableFuture.completedFuture(reply(seconds)));
  }

  private Reply reply(long seconds) {
    return AdminHandler.compactJson(MetricSeries.of(admin.samples(), seconds).response());
  }
}
