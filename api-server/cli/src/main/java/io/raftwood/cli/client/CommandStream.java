package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.client.transport.ResponseStream;
import io.raftwood.client.transport.UnsettledException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A command's {@link ResponseStream}.
 *
 * @param options their timeout limits how long all nodes may be unavailable
 * @param err receives a notice of each failover
 */
public record CommandStream(RequestFlags options, ApiRefusals refusals, PrintWriter err) {
  /**
   * Streams lines until {@code lines} returns false.
   *
   * @param next builds the request that resumes after the last line
   * @throws CommandFailedException if no node can resume, or one rejects the request for good
   */
  public void follow(Supplier<ApiRequest> next, Predicate<String> lines) {
    NodeClient http = new NodeClient(options.identity());
    List<String> endpoints = options.endpoints();
    endpoints.forEach(NodeEndpoints::parse);
    http.identity().encryption().prepare(endpoints);
    Duration limit = Duration.ofSeconds(options.timeoutSeconds());
    Optional<ApiResponse> refusal;
    try {
      refusal =
          new ResponseStream(endpoints, http.transport(), limit)
              .follow(() -> next.get().wire(), lines, this::announce)
              .map(ApiResponse::of);
    } catch (UnsettledException e) {
      throw e.findings().interrupted()
          ? NodeClient.interrupted()
          : UnavailableMessage.unavailable(next.get(), e.reasons(), e.findings().reachable());
    }
    if (refusal.isPresent()) {
      throw AuthFailures.refusal(next.get(), refusal.get(), http.named())
          .orElseGet(() -> refusals.of(next.get(), refusal.get()));
    }
  }

  private void announce(String lost, String reason, String next) {
    err.println("raftwood: " + lost + ": " + reason + "; resuming at " + next);
  }
}
