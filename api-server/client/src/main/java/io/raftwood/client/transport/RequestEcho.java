package io.raftwood.client.transport;

import java.net.HttpURLConnection;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/** Tells a node's response from that of a proxy, a cache or another server. Thread-safe. */
final class RequestEcho {
  /** A node returns this header as it has received it. */
  static final String HEADER = "X-Request-Id";

  /** The content types of streamed responses by path. In release 1.3.0 they lack the echo. */
  private static final Map<String, String> STREAMS =
      Map.of("/watch", "application/x-ndjson", "/redis", "application/octet-stream");

  private RequestEcho() {}

  /** An ID that no cached response has. */
  static String newId(String client) {
    return client + "-" + Long.toHexString(ThreadLocalRandom.current().nextLong());
  }

  /** Whether a node has sent {@code response} to the request with {@code id} and {@code path}. */
  static boolean isFromNode(HttpURLConnection response, int status, String id, String path) {
    String echo = response.getHeaderField(HEADER);
    boolean explained = response.getHeaderField("Error") != null;
    if (echo != null) {
      // Some proxies echo the ID on their own error pages; a node explains each refusal.
      return echo.equals(id) && (status < HttpURLConnection.HTTP_MULT_CHOICE || explained);
    }
    if (status == HttpURLConnection.HTTP_OK) {
      return STREAMS.containsKey(path)
          && STREAMS.get(path).equals(response.getContentType())
          && response.getHeaderField("Cache-Control") != null;
    }
    // A node that rejects the head, such as one that is too long, has not read the ID.
    return (status == HttpURLConnection.HTTP_BAD_REQUEST
            || status == HttpURLConnection.HTTP_REQ_TOO_LONG)
        && explained;
  }
}
