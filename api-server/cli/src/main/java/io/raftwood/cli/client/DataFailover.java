package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.client.transport.DataPolicy;
import io.raftwood.client.transport.Response;
import io.raftwood.client.transport.UnsettledException;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;

/** The policy of commands on data. */
record DataFailover(Duration timeout, ApiRefusals refusals) implements FailoverPolicy, DataPolicy {
  private static final String DISK_FULL = "disk-full";
  private static final String DATABASE_FULL = "database-full";

  /** Nodes check these before the idempotency key, so they settle no earlier attempt. */
  private static final Set<String> FULL = Set.of(DISK_FULL, DATABASE_FULL);

  @Override
  public boolean settles(Response reply) {
    return !FULL.contains(reply.error());
  }

  @Override
  public void requireSuccess(ApiRequest request, ApiResponse reply, boolean named) {
    if (request.writes() && reply.error().equals(DEFECT)) {
      throw UnavailableMessage.unknown(request, "\n  " + reply.endpoint() + ": " + DEFECT);
    }
    if (!reply.ok() && !reply.diverged()) {
      throw switch (reply.error()) {
        case DISK_FULL -> UnavailableMessage.diskFull(request, reply);
        case DATABASE_FULL -> UnavailableMessage.databaseFull(request, reply);
        default -> AuthFailures.refusal(request, reply, named).orElse(refusals.of(request, reply));
      };
    }
  }

  @Override
  public String reason(String endpoint, IOException failure) {
    return NodeClient.reason(failure);
  }

  @Override
  public CommandFailedException failure(ApiRequest request, UnsettledException unsettled) {
    return unsettled.findings().mayBeDone()
        ? UnavailableMessage.unknown(request, unsettled.reasons())
        : UnavailableMessage.unavailable(
            request, unsettled.reasons(), unsettled.findings().reachable());
  }
}
