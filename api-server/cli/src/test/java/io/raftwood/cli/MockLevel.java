package io.raftwood.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.raftwood.level.FeatureLevel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The metrics from which the command line learns the feature level of a scripted node. */
public final class MockLevel {
  private MockLevel() {}

  /** Lets {@code server} pass the check. */
  public static void serve(HttpServer server) {
    MockNode.serve(
        server,
        "/metrics",
        exchange -> respond(exchange, FeatureLevel.OLDEST_SERVED, FeatureLevel.OLDEST_SERVED));
  }

  /** Responds as a node does whose build supports {@code newest}. The first had no such gauges. */
  public static void respond(HttpExchange exchange, int level, int newest) throws IOException {
    String metrics =
        newest == FeatureLevel.FIRST
            ? "# TYPE raftwood_term gauge\nraftwood_term 1.0\n"
            : """
            # TYPE raftwood_feature_level gauge
            raftwood_feature_level %d.0
            # TYPE raftwood_feature_level_newest gauge
            raftwood_feature_level_newest %d.0
            """
                .formatted(level, newest);
    byte[] body = metrics.getBytes(StandardCharsets.US_ASCII);
    try (exchange) {
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
