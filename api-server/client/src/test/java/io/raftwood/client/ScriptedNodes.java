package io.raftwood.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Servers that respond as a test tells them, and note what they were asked. */
final class ScriptedNodes implements AutoCloseable {
  final List<Seen> seen = new CopyOnWriteArrayList<>();

  private final List<HttpServer> servers = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final List<Raftwood> clients = new ArrayList<>();

  record Seen(int node, String uri, String key, String body) {}

  interface Step {
    void respond(HttpExchange exchange) throws IOException, InterruptedException;
  }

  static Step ok(String body) {
    return exchange -> {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    };
  }

  static Step error(String error) {
    return exchange -> {
      exchange.getResponseHeaders().set("Error", error);
      exchange.sendResponseHeaders(404, -1);
    };
  }

  /** Closes the connection without a response. */
  static Step lost() {
    return _ -> {};
  }

  /** The error page of a proxy, which does not echo the request's ID. */
  static Step foreign(int status) {
    return exchange -> {
      exchange.getResponseHeaders().remove("X-Request-Id");
      exchange.sendResponseHeaders(status, -1);
    };
  }

  Step frozen() {
    return _ -> closed.await();
  }

  /** A node that takes one step for each request but the probes, and then repeats the last. */
  String node(Step... steps) throws IOException {
    int number = servers.size();
    AtomicInteger next = new AtomicInteger();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.setExecutor(threads);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var headers = exchange.getRequestHeaders();
            exchange.getResponseHeaders().set("X-Request-Id", headers.getFirst("X-Request-Id"));
            String uri = exchange.getRequestURI().toString();
            String body =
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (uri.equals("/livez")) {
              ok("").respond(exchange);
            } else {
              seen.add(new Seen(number, uri, headers.getFirst("Idempotency-Key"), body));
              steps[Math.min(next.getAndIncrement(), steps.length - 1)].respond(exchange);
            }
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
    server.start();
    servers.add(server);
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** A node that refuses connections. */
  String dead() throws IOException {
    String endpoint = node();
    servers.getLast().stop(0);
    return endpoint;
  }

  /** Database 0 of these nodes, for a call that is to be served. */
  Database patient(String... endpoints) {
    return client(Duration.ofSeconds(30), endpoints).database(0);
  }

  /** The same, for a call that is to run into its timeout. */
  Database hasty(String... endpoints) {
    return client(Duration.ofSeconds(2), endpoints).database(0);
  }

  Raftwood client(Duration timeout, String... endpoints) {
    clients.add(Raftwood.builder(endpoints).timeout(timeout).build());
    return clients.getLast();
  }

  @Override
  public void close() {
    closed.countDown();
    servers.forEach(server -> server.stop(0));
    clients.forEach(Raftwood::close);
    threads.shutdownNow();
  }
}
