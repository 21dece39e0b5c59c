package io.raftwood.cli.node;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.Encryption;
import io.raftwood.cli.client.HttpExchange;
import io.raftwood.cli.client.NodeUrl;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * A simple HTTP client for single nodes. Thread-safe.
 *
 * @param encryption for endpoints that speak TLS
 */
public record NodeClient(Encryption encryption) {
  /** A client without a certificate that uses the system's trust store. */
  public NodeClient() {
    this(Encryption.none());
  }

  /**
   * A response, whatever its status.
   *
   * @param status the HTTP status
   * @param body as UTF-8
   * @param error the {@code Error} header; empty = none
   */
  public record Response(int status, String body, String error) {}

  /**
   * An HTTP request.
   *
   * @param path with the query
   * @param authorization the header, if any
   * @param body empty = none
   */
  public record Request(String method, String path, Optional<String> authorization, byte[] body) {
    /** Without credentials and body. */
    public static Request of(String method, String path) {
      return new Request(method, path, Optional.empty(), new byte[0]);
    }
  }

  /**
   * Sends {@code method} without a body.
   *
   * @param endpoint as {@link NodeUrl} says
   * @throws IOException when there is no response within {@code timeout}
   */
  public Response ask(String method, String endpoint, String path, Duration timeout)
      throws IOException {
    return ask(Request.of(method, path), endpoint, timeout);
  }

  /** Sends {@code request} as {@link HttpExchange#send} does. */
  public Response ask(Request request, String endpoint, Duration timeout) throws IOException {
    Map<String, String> headers =
        request.authorization().map(header -> Map.of("Authorization", header)).orElse(Map.of());
    Optional<Bytes> body =
        request.method().equals("GET") ? Optional.empty() : Optional.of(Bytes.wrap(request.body()));
    HttpExchange.Response response =
        new HttpExchange(request.method(), request.path(), headers, body)
            .send(endpoint, encryption, timeout);
    return new Response(response.status(), response.body().toUtf8(), response.header("Error"));
  }
}
