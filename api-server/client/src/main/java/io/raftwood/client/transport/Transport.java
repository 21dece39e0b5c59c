package io.raftwood.client.transport;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;

/** Sends requests to given nodes, without retries. Implementations are thread-safe. */
public interface Transport {
  /**
   * Sends the request and waits for the head of the response, whatever its status.
   *
   * @param endpoint a {@link NodeUrl}
   * @param limit the read timeout
   * @throws NotSentException if the request did not reach the node
   * @throws IOException if the response is missing or not a node's: the outcome is unknown
   */
  Exchange open(String endpoint, Request request, Duration limit) throws IOException;

  /** Like {@link #open}, but waits for the complete response. */
  default Response send(String endpoint, Request request, Duration limit) throws IOException {
    return open(endpoint, request, limit).complete();
  }

  /** A human-readable reason for {@code failure}. */
  static String reason(IOException failure) {
    if (failure instanceof NotSentException) {
      return reason((IOException) failure.getCause());
    }
    if (failure instanceof UnknownHostException) {
      return "unknown host";
    }
    return failure instanceof SocketTimeoutException || failure.getMessage() == null
        ? "no response"
        : failure.getMessage();
  }
}
