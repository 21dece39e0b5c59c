package io.raftwood.it.transfer;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.raftwood.backup.Unstored;
import io.raftwood.bytes.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionException;
import java.util.function.IntPredicate;

/**
 * Stands between an import and a node. It sends each request that stores items twice, as after a
 * lost response, and lets a test act after each attempt.
 */
final class RepeatingProxy implements AutoCloseable {
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final int nodePort;
  private final Step step;
  private volatile Throwable failure;

  private volatile IntPredicate deferred = request -> false;
  private volatile String deferral = "";
  private int requests;

  /** What clients do meanwhile. */
  interface Step {
    void run() throws IOException;
  }

  RepeatingProxy(int nodePort, Step step) throws IOException {
    this.nodePort = nodePort;
    this.step = step;
    server.createContext("/", this::pass);
    server.start();
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Answers these {@code times}, from 1, as a group does whose stream {@code key} must wait. */
  RepeatingProxy deferring(IntPredicate times, int database, String key) {
    deferral =
        "{\"unstored\":[{\"digest\":\"%016x\",\"deferred\":true}]}"
            .formatted(Unstored.ofKey(database, Bytes.utf8(key)));
    deferred = times;
    return this;
  }

  static HttpRequest toNode(int nodePort, HttpExchange call, byte[] body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + nodePort + call.getRequestURI()))
            .method(call.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body));
    for (String header : new String[] {"Idempotency-Key", "Content-Type"}) {
      if (call.getRequestHeaders().containsKey(header)) {
        request.header(header, call.getRequestHeaders().getFirst(header));
      }
    }
    return request.build();
  }

  private void pass(HttpExchange call) throws IOException {
    HttpRequest request = toNode(nodePort, call, call.getRequestBody().readAllBytes());
    String path = call.getRequestURI().getPath();
    if (path.equals("/admin/import") && deferred.test(++requests)) {
      respond(call, 200, deferral);
      return;
    }
    HttpResponse<String> response = send(client, request);
    if (path.equals("/admin/import")) {
      act();
      response = send(client, request);
      act();
    }
    response.headers().map().forEach(call.getResponseHeaders()::put);
    respond(call, response.statusCode(), response.body());
  }

  static void respond(HttpExchange call, int code, String body) throws IOException {
    call.getResponseHeaders()
        .set("X-Request-Id", call.getRequestHeaders().getFirst("X-Request-Id"));
    // The server would otherwise wait for an acknowledgement between the head and the body.
    call.getResponseHeaders().set("Connection", "close");
    call.sendResponseHeaders(code, body.isEmpty() ? -1 : body.length());
    try (call) {
      call.getResponseBody().write(body.getBytes(StandardCharsets.ISO_8859_1));
    }
  }

  static HttpResponse<String> send(HttpClient client, HttpRequest request) {
    return client
        .sendAsync(request, HttpResponse.BodyHandlers.ofString(StandardCharsets.ISO_8859_1))
        .join();
  }

  private void act() {
    try {
      step.run();
    } catch (IOException | RuntimeException | AssertionError e) {
      failure = e;
    }
  }

  @Override
  public void close() {
    server.stop(0);
    if (failure != null) {
      throw new CompletionException(failure);
    }
  }
}
