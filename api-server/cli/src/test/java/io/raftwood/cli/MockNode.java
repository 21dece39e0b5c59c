package io.raftwood.cli;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpContext;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;

/** Makes a scripted server one that the command line takes for a node. */
public final class MockNode {
  private static final String ID = "X-Request-Id";

  private MockNode() {}

  /** Has {@code handler} serve {@code path}; each response echoes the ID of its request. */
  public static HttpContext serve(HttpServer server, String path, HttpHandler handler) {
    HttpContext context = server.createContext(path, handler);
    context
        .getFilters()
        .add(
            Filter.beforeHandler(
                "echo",
                exchange -> {
                  if (exchange.getRequestHeaders().containsKey(ID)) {
                    exchange.getResponseHeaders().put(ID, exchange.getRequestHeaders().get(ID));
                  }
                }));
    return context;
  }
}
