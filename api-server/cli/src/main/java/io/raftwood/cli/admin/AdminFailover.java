package io.raftwood.cli.admin;

import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.AuthFailures;
import io.raftwood.cli.client.FailoverPolicy;
import io.raftwood.cli.client.NodeClient;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.client.transport.Response;
import io.raftwood.client.transport.Retry;
import io.raftwood.client.transport.UnsettledException;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;

/** The policy of admin commands. Each node is tried once: an operator wants to see an outage. */
record AdminFailover(Duration timeout) implements FailoverPolicy {
  private static final int OK = 200;

  /** Statuses that every node would return alike, so failover is pointless. */
  private static final Set<Integer> DEFINITE = Set.of(OK, 400, 401, 403, 409);

  @Override
  public boolean repeatsRounds() {
    return false;
  }

  @Override
  public boolean isDefinite(Response reply, boolean mayBeDone) {
    return DEFINITE.contains(reply.status()) || reply.error().startsWith("no-such-");
  }

  @Override
  public void requireSuccess(ApiRequest request, ApiResponse reply, boolean named) {
    if (reply.status() != OK) {
      String advice = AuthFailures.advice(reply.error(), named).map(text -> ": " + text).orElse("");
      throw new CommandFailedException(
          reply.error().startsWith("change-") ? ExitCode.CONFLICT : ExitCode.FAILED,
          reply.error(),
          reply.endpoint() + ": HTTP " + reply.status() + " " + reply.error() + advice);
    }
  }

  @Override
  public String reason(Response reply) {
    String first = reply.text().lines().findFirst().map(line -> " " + line).orElse("");
    return "HTTP " + reply.status() + (reply.error().isEmpty() ? "" : " " + reply.error()) + first;
  }

  @Override
  public String reason(String endpoint, IOException failure) {
    // Not checked in advance: admin commands take whatever makes a URL, also one without a port.
    if (failure.getCause() instanceof IllegalArgumentException) {
      throw CommandFailedException.usage("--endpoints: '" + endpoint + "' is not host:port");
    }
    return NodeClient.reason(failure);
  }

  @Override
  public CommandFailedException failure(ApiRequest request, UnsettledException unsettled) {
    if (request.retry() == Retry.AT_MOST_ONCE && unsettled.findings().inDoubt().isPresent()) {
      return new CommandFailedException(
          ExitCode.UNAVAILABLE,
          unsettled.findings().inDoubt().get()
              + " gave no definite response: "
              + request.path()
              + " may have been executed, or may still be; check the cluster's state before you"
              + " repeat the command:"
              + unsettled.reasons());
    }
    String summary =
        unsettled.findings().responded()
            ? "no node could serve the request; retry, or see 'raftwood admin status':"
            : "no node responded; check that the nodes are running, and --endpoints:";
    return new CommandFailedException(ExitCode.UNAVAILABLE, summary + unsettled.reasons());
  }
}
