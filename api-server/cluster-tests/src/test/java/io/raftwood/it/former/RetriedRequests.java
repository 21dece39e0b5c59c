package io.raftwood.it.former;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/** Requests with idempotency keys, whose commands have another form from feature level 10. */
final class RetriedRequests {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Pattern UNSETTLED =
      Pattern.compile("outcome-unknown|no-quorum|overloaded|not-ready");
  private static final Pattern LAG = Pattern.compile(",\"sync\":\\[[^]]*]|,\"fail\":\"[^\"]*\"");
  private static final String ATOMIC = "/batch?atomic=true";
  private static final String ADD = "{'call':'hincrby','tb':'retried','key':'#','val':1}\n";
  private static final String KEYED_ADD = ADD.replace("}", ",'idempotency-key':'#'}");
  private static final String CONFLICT = "{'call':'hset','tb':'retried','key':'#','val':9,'ver':9}";
  private static final String ONE = "200 {\"status\":200,\"body\":\"1\"}\n";

  /** What happens between a request and its retry. */
  interface Step {
    void run() throws Exception;
  }

  /** In target and body, {@code #} stands for the key. */
  private record Request(String key, String target, String body) {}

  private final Cluster cluster;
  private int sent;

  RetriedRequests(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Every build reads what any other has sent, and recognizes its retry. */
  void sendThroughEachNode() {
    for (int node = 0; node < cluster.size(); node++) {
      Request request = new Request("atomic-" + sent++, ATOMIC, KEYED_ADD);
      assertThat(send(node, request)).isEqualTo(ONE);
      assertThat(send((node + 1) % cluster.size(), request)).isEqualTo(ONE);
    }
  }

  /** Each retry gets the response from before {@code raise}, and new requests the new rules. */
  void retryAcross(Step raise) throws Exception {
    List<Request> requests =
        List.of(
            new Request("single", "/hincrby?tb=retried&key=#&val=1", ""),
            new Request("txn", "/txn", ADD),
            new Request("batch", "/batch", ADD + ADD),
            new Request("atomic", ATOMIC, ADD + ADD),
            new Request("half", ATOMIC, ADD + CONFLICT));
    List<String> first = requests.stream().map(request -> send(0, request)).toList();
    assertThat(first).allMatch(response -> response.startsWith("200 "));

    raise.run();

    for (int i = 0; i < requests.size(); i++) {
      assertThat(send(1, requests.get(i))).isEqualTo(first.get(i));
    }
    assertThat(send(1, new Request("whole", ATOMIC, ADD + CONFLICT))).startsWith("409 ");
    assertThat(send(1, new Request("whole", "/hincrby?tb=retried&key=#&val=1", "")))
        .isEqualTo("200 1");
    assertThat(send(1, new Request("whole", "/hincrby?tb=retried&key=#&val=2", "")))
        .startsWith("422 ");
  }

  /** Fails unless each counter has what one run of its request adds. Leaves no record. */
  void verifyAndDelete() {
    Map<String, Integer> counters =
        new TreeMap<>(
            Map.of("single", 1, "txn", 1, "batch", 2, "atomic", 2, "half", 1, "whole", 1));
    for (int i = 0; i < sent; i++) {
      counters.put("atomic-" + i, 1);
    }
    counters.forEach((key, count) -> {
      String line = "{'call':'hget','tb':'retried','key':'" + key + "'}\n";
      assertThat(send(0, new Request("get-" + key, "/batch", line)))
          .contains("\"body\":\"" + count + "\"");
      assertThat(send(0, new Request("delete-" + key, "/batch", line.replace("hget", "hdel"))))
          .startsWith("200 {\"status\":200");
    });
  }

  /** The status and body of the first definite response. */
  private String send(int node, Request request) {
    String target = request.target().replace("#", request.key());
    String body = request.body().replace("#", request.key()).replace('\'', '"');
    List<HttpReply.Header> key = List.of(new HttpReply.Header("Idempotency-Key", request.key()));
    AtomicReference<String> last = new AtomicReference<>("");
    Await.until(
        target,
        LIMIT,
        () -> {
          try (HustdbClient client = cluster.client(node, LIMIT)) {
            HttpReply reply =
                client.request("POST", target, key, body.getBytes(StandardCharsets.UTF_8));
            last.set(reply.status() + " " + LAG.matcher(reply.text()).replaceAll(""));
            return !UNSETTLED.matcher(reply.header("Error").orElse(reply.text())).find();
          }
        },
        last::get);
    return last.get();
  }
}
