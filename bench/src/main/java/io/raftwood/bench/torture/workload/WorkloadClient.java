package io.raftwood.bench.torture.workload;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.client.PercentEncoding;
import io.raftwood.bench.torture.timeline.Timeline;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** One HTTP client: a connection to every node, and its random generator. Not thread-safe. */
final class WorkloadClient implements AutoCloseable {
  private static final byte[] NO_BODY = new byte[0];
  private static final HttpReply.Header FORM =
      new HttpReply.Header("Content-Type", "application/x-www-form-urlencoded");

  private final Endpoints endpoints;
  private final String workload;
  private final Random random;
  private final List<HustdbClient> nodes = new ArrayList<>();

  WorkloadClient(Endpoints endpoints, String workload, Random random) {
    this.endpoints = endpoints;
    this.workload = workload;
    this.random = random;
    endpoints.nodes().forEach(node -> nodes.add(new HustdbClient(node, endpoints.timeout())));
  }

  Random random() {
    return random;
  }

  int size() {
    return nodes.size();
  }

  int anyNode() {
    return random.nextInt(nodes.size());
  }

  /** The time of the run. */
  long now() {
    return endpoints.timeline().now();
  }

  /** Sends a request that changes nothing. */
  KvResponse read(int node, String target) {
    return read(node, "GET", target, NO_BODY);
  }

  /** Sends a read-only request with a method and a body. */
  KvResponse read(int node, String method, String target, byte[] body) {
    return ask(node, method, target, List.of(), body, false);
  }

  /** Sends a request that can change something. */
  KvResponse write(int node, String target, String body, Optional<String> idempotencyKey) {
    byte[] bytes = body.getBytes(StandardCharsets.US_ASCII);
    List<HttpReply.Header> headers = new ArrayList<>();
    idempotencyKey.ifPresent(id -> headers.add(new HttpReply.Header("Idempotency-Key", id)));
    return ask(node, "POST", target, headers, bytes, true);
  }

  /** Calls the DT API; {@code pairs} are names and values of the form. */
  TreeResponse tree(
      int node, String call, boolean write, Optional<String> idempotencyKey, String... pairs) {
    StringBuilder form = new StringBuilder();
    for (int i = 0; i < pairs.length; i += 2) {
      form.append(i == 0 ? "" : "&").append(pairs[i]).append('=');
      form.append(PercentEncoding.encode(pairs[i + 1]));
    }
    List<HttpReply.Header> headers = new ArrayList<>(List.of(FORM));
    idempotencyKey.ifPresent(id -> headers.add(new HttpReply.Header("Idempotency-Key", id)));
    byte[] body = form.toString().getBytes(StandardCharsets.US_ASCII);
    long start = now();
    TreeResponse response =
        TreeResponse.of(
            nodes.get(node).ask("POST", endpoints.target("/dt/" + call), headers, body, write),
            write);
    note(node, start, response.meaning());
    return response;
  }

  @Override
  public void close() {
    nodes.forEach(HustdbClient::close);
  }

  private KvResponse ask(
      int node,
      String method,
      String target,
      List<HttpReply.Header> headers,
      byte[] body,
      boolean write) {
    long start = now();
    KvResponse response =
        nodes.get(node).ask(method, endpoints.target(target), headers, body, write);
    note(node, start, response.meaning());
    return response;
  }

  private void note(int node, long start, KvResponse.Meaning meaning) {
    Timeline.End end =
        switch (meaning) {
          case OK, ABSENT, CONFLICT -> Timeline.End.DONE;
          case UNKNOWN -> Timeline.End.UNKNOWN;
          case FAILED -> Timeline.End.REFUSED;
        };
    endpoints.timeline().operation(workload, node, start, end);
  }
}
