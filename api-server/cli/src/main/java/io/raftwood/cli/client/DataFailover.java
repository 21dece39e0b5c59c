package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.client.transport.DataPolicy;
import io.raftwood.client.transport.UnsettledException;
import java.io.IOException;
import java.time.Duration;

/** The policy of commands on data. */
record DataFailover(Duration timeout, ApiRefusals refusals) implements FailoverPolicy, DataPolicy {
  @Override
  public void requireSuccess(ApiRequest request, ApiResponse reply, boolean named) {
    if (!reply.ok() && !reply.diverged()) {
      throw switch (reply.error()) {
        case "disk-full" -> UnavailableMessage.diskFull(request, reply);
        case "database-full" -> UnavailableMessage.databaseFull(request, reply);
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
