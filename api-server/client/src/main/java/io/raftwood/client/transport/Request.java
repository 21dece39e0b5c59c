package io.raftwood.client.transport;

import java.util.Map;

/**
 * A request to any node.
 *
 * @param uri the path and the percent-encoded query
 * @param body ignored for a {@code GET}
 * @param writes whether it changes data, so that a lost response leaves its outcome unknown
 */
public record Request(
    String method,
    String uri,
    Map<String, String> headers,
    byte[] body,
    Retry retry,
    boolean writes) {
  /** The header by which nodes recognize a write that is sent again. */
  public static final String IDEMPOTENCY_KEY = "Idempotency-Key";

  /** Every node that runs answers it at once. */
  static final Request PROBE = get("/livez");

  public static Request get(String uri) {
    return new Request("GET", uri, Map.of(), new byte[0], Retry.HEDGED, false);
  }

  /** Whether a body is sent, even an empty one. */
  public boolean hasBody() {
    return !method.equals("GET");
  }

  public String path() {
    return uri.split("\\?", 2)[0];
  }
}
