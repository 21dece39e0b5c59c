package io.raftwood.bench.watch;

import io.raftwood.bench.wire.Dialect;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;

/** A server's watch request, and the marker of a change in its response. */
enum WatchRequest {
  /** {@code /watch}. */
  RAFTWOOD("{\"op\":\"put\"") {
    @Override
    byte[] of(InetSocketAddress endpoint, String prefix) {
      return bytes(
          "GET /watch?from=now&prefix=" + prefix + " HTTP/1.1\r\nHost: " + host(endpoint) + END);
    }
  },
  /** The JSON gateway of etcd. */
  ETCD("\"kv\":{") {
    @Override
    byte[] of(InetSocketAddress endpoint, String prefix) {
      char last = prefix.charAt(prefix.length() - 1);
      String behind = prefix.substring(0, prefix.length() - 1) + (char) (last + 1);
      String body =
          "{\"create_request\":{\"key\":\"%s\",\"range_end\":\"%s\"}}"
              .formatted(base64(prefix), base64(behind));
      return bytes(
          "POST /v3/watch HTTP/1.1\r\nHost: "
              + host(endpoint)
              + "\r\nContent-Type: application/json\r\nContent-Length: "
              + body.length()
              + END
              + body);
    }
  };

  private static final String END = "\r\n\r\n";

  private final String change;

  WatchRequest(String change) {
    this.change = change;
  }

  /** The watch request for {@code dialect}. */
  static WatchRequest of(Dialect dialect) {
    return switch (dialect) {
      case HUSTDB -> RAFTWOOD;
      case ETCD_JSON -> ETCD;
      default ->
          throw new IllegalArgumentException(
              "nobody watches by " + dialect.name().toLowerCase(Locale.ROOT));
    };
  }

  /** Asks for all changes of keys that begin with {@code prefix}. */
  abstract byte[] of(InetSocketAddress endpoint, String prefix);

  /** The bytes that occur once in the response for each change. */
  byte[] change() {
    return bytes(change);
  }

  private static String host(InetSocketAddress endpoint) {
    return endpoint.getHostString() + ":" + endpoint.getPort();
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(bytes(text));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
