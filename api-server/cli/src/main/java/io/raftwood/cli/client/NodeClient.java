package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.client.transport.ParallelRequests;
import io.raftwood.client.transport.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Sends requests to given nodes, without retries. A request to a cluster that fails the {@link
 * LevelCheck} throws {@link CommandFailedException}. Thread-safe.
 */
public final class NodeClient {
  private final Identity identity;
  private final Transport transport;

  public NodeClient(Identity identity) {
    this(identity, new LevelCheck());
  }

  /** A client for health probes: without credentials, for any feature level. */
  public NodeClient() {
    this(new Identity(Optional.empty(), Encryption.none()), LevelCheck.none());
  }

  private NodeClient(Identity identity, LevelCheck check) {
    this.identity = identity;
    this.transport = new CheckedTransport(identity, check);
  }

  /** A client like this one that refuses no cluster for its feature level. */
  public NodeClient ofAnyLevel() {
    return new NodeClient(identity, LevelCheck.none());
  }

  public Identity identity() {
    return identity;
  }

  /** Whether requests have an {@code Authorization} header. */
  boolean named() {
    return identity.authorization().isPresent();
  }

  Transport transport() {
    return transport;
  }

  /** Sends the request as {@link Transport#send} does. */
  public ApiResponse send(String endpoint, ApiRequest request, Duration limit) throws IOException {
    return ApiResponse.of(transport.send(endpoint, request.wire(), limit));
  }

  /** Sends a {@code GET} as {@link #send} does. */
  public ApiResponse get(String endpoint, String uri, Duration limit) throws IOException {
    return send(endpoint, ApiRequest.of("GET", uri), limit);
  }

  /** Sends in parallel; returns the responses that came within {@code wait}, rejections too. */
  public List<ApiResponse> sendToEach(
      Collection<String> endpoints, Duration wait, Function<String, ApiRequest> request) {
    return ofAll(endpoints, wait, node -> () -> send(node, request.apply(node), wait))
        .values()
        .stream()
        .flatMap(said -> said.response().stream())
        .toList();
  }

  /** {@link ParallelRequests#ofAll}, with the failures of a command. */
  public static Map<String, ParallelRequests.Result<ApiResponse>> ofAll(
      Collection<String> endpoints,
      Duration limit,
      Function<String, ParallelRequests.Query<ApiResponse>> query) {
    try {
      var all = ParallelRequests.ofAll(endpoints, limit, query);
      all.values().forEach(result -> result.failure().ifPresent(LevelCheck::rethrow));
      return all;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw interrupted();
    }
  }

  static CommandFailedException interrupted() {
    return new CommandFailedException(ExitCode.FAILED, "interrupted");
  }

  /**
   * A human-readable reason for {@code failure}.
   *
   * @throws CommandFailedException if the {@link LevelCheck} has refused the cluster
   */
  public static String reason(IOException failure) {
    LevelCheck.rethrow(failure);
    return Transport.reason(failure);
  }
}
