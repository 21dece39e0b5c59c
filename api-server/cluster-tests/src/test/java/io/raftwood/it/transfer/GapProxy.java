package io.raftwood.it.transfer;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.raftwood.it.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** Stands before a node, and holds one request with items back while later ones pass. */
final class GapProxy implements AutoCloseable {
  private static final Set<String> PATHS = Set.of("/admin/import", "/admin/restore/put");

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final int nodePort;
  private final Predicate<String> held;
  private final CompletableFuture<String> holding = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final AtomicInteger answered = new AtomicInteger();
  private volatile boolean overtaken;

  /** Holds the first request whose body, as ISO 8859-1, is {@code held}, and its retries. */
  GapProxy(int nodePort, Predicate<String> held) throws IOException {
    this.nodePort = nodePort;
    this.held = held;
    server.setExecutor(Thread::startVirtualThread);
    server.createContext("/", this::pass);
    server.start();
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Waits until {@code count} requests with items have succeeded, one behind the held one. */
  void awaitGap(int count) {
    Await.until(
        "requests beside the held one",
        Duration.ofMinutes(1),
        () -> overtaken && answered.get() >= count);
  }

  /** Lets the held request pass. Otherwise it is lost. */
  void release() {
    released.complete(true);
  }

  private void pass(HttpExchange call) throws IOException {
    byte[] body = call.getRequestBody().readAllBytes();
    boolean items = PATHS.contains(call.getRequestURI().getPath());
    String text = new String(body, StandardCharsets.ISO_8859_1);
    if (items && held.test(text)) {
      holding.complete(text);
    }
    boolean behind = holding.isDone();
    if (items && text.equals(holding.getNow(null)) && !released.join()) {
      call.close();
      return;
    }
    HttpRequest request = RepeatingProxy.toNode(nodePort, call, body);
    HttpResponse<String> response = RepeatingProxy.send(client, request);
    response.headers().map().forEach(call.getResponseHeaders()::put);
    RepeatingProxy.respond(call, response.statusCode(), response.body());
    if (items && response.statusCode() == 200) {
      answered.incrementAndGet();
      if (behind) {
        overtaken = true;
      }
    }
  }

  @Override
  public void close() {
    released.complete(false);
    server.stop(0);
  }
}
