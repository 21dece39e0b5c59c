package io.raftwood.server.client.settings;

import java.time.Duration;
import java.util.Optional;

/**
 * The settings of the HTTP server.
 *
 * @param host address to bind; a host name or an IP address
 * @param port 0..65535; 0 = any free port
 * @param ioThreads number of I/O threads, 1..256
 * @param limits sizes and counts
 * @param timeouts time limits
 * @param dialect the compatibility options of the hustdb API
 * @param trees what trees are created with
 * @param access access control
 * @param slow requests that take this long are kept in the slow log
 * @param https the port for TLS, if there is one
 * @param watch the limits of watches
 */
public record HttpSettings(
    String host,
    int port,
    int ioThreads,
    HttpLimits limits,
    HttpTimeouts timeouts,
    HustdbDialect dialect,
    TreeSettings trees,
    AccessSettings access,
    Duration slow,
    Optional<HttpsSettings> https,
    WatchSettings watch) {
  public HttpSettings {
    if (host.isEmpty()) {
      throw new IllegalArgumentException("host is empty");
    }
    Bounds.check("port", port, 0, 65_535);
    Bounds.check("ioThreads", ioThreads, 1, 256);
    Bounds.check("slow", slow);
  }
}
