package io.raftwood.cli.client;

import io.raftwood.bytes.Bytes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Sends an {@link ApiRequest} to a single node. Thread-safe. */
final class NodeHttpClient {
  private final Identity identity;

  NodeHttpClient(Identity identity) {
    this.identity = identity;
  }

  /** Whether requests have an {@code Authorization} header. */
  boolean named() {
    return identity.authorization().isPresent();
  }

  /** Sends {@code request} as {@link HttpExchange#send} does. */
  ApiResponse send(String endpoint, ApiRequest request, Duration limit) throws IOException {
    HttpExchange.Response response = exchange(request).send(endpoint, identity.encryption(), limit);
    return reply(endpoint, response);
  }

  /**
   * Sends {@code request} and streams the lines of a successful response to {@code lines}. Returns
   * the response only if it is a rejection.
   *
   * @param silence the read timeout, after which the node is presumed dead
   * @throws IOException if the response is missing or breaks off
   */
  Optional<ApiResponse> follow(
      String endpoint, ApiRequest request, Duration silence, ResponseStream.Lines lines)
      throws IOException {
    HttpURLConnection connection =
        exchange(request).begun(endpoint, identity.encryption(), silence);
    boolean refused =
        connection.getResponseCode() != HttpURLConnection.HTTP_OK
            || connection.getHeaderField("Error") != null;
    if (refused) {
      return Optional.of(reply(endpoint, new HttpExchange.Response(connection)));
    }
    try {
      BufferedReader reader =
          new BufferedReader(
              new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
      String line = reader.readLine();
      while (line != null && lines.take(line)) {
        line = reader.readLine();
      }
      return Optional.empty();
    } finally {
      connection.disconnect();
    }
  }

  private HttpExchange exchange(ApiRequest request) {
    Map<String, String> headers = new TreeMap<>();
    identity.authorization().ifPresent(header -> headers.put("Authorization", header));
    request.idempotencyKey().ifPresent(key -> headers.put("Idempotency-Key", key));
    boolean posts = request.idempotencyKey().isPresent() || !request.body().isEmpty();
    if (posts) {
      headers.put("Content-Type", request.type());
    }
    Optional<Bytes> body = posts ? Optional.of(request.body()) : Optional.empty();
    return new HttpExchange(posts ? "POST" : "GET", request.uri(), headers, body);
  }

  private static ApiResponse reply(String endpoint, HttpExchange.Response response) {
    return new ApiResponse(
        endpoint,
        response.status(),
        response.header("Error"),
        number(response.header("Version")),
        number(response.header("Ttl")),
        response.header("Stale").equals("true"),
        new ApiResponse.Copies(
            number(response.header("Version1")),
            number(response.header("Version2")),
            number(response.header("Val-Offset"))),
        response.body());
  }

  private static OptionalLong number(String text) {
    return text.matches("[0-9]{1,18}")
        ? OptionalLong.of(Long.parseLong(text))
        : OptionalLong.empty();
  }
}
