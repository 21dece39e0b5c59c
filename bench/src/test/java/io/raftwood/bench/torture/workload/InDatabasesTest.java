package io.raftwood.bench.torture.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.timeline.Timeline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The copies of a workload notice each other's writes. */
class InDatabasesTest {
  private static final List<Integer> DATABASES = List.of(0, 14, 15);

  private final Map<String, Long> counters = new ConcurrentHashMap<>();

  @ParameterizedTest
  @CsvSource({"false, PASSED", "true, FAILED"})
  void aNodeThatMixesUpDatabasesFails(boolean leaks, CheckResult.Status verdict)
      throws IOException {
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/", exchange -> count(exchange, leaks));
    node.start();
    try {
      Endpoints endpoints =
          new Endpoints(List.of(node.getAddress()), Duration.ofSeconds(30), new Timeline(), 1);
      Workload workload = new InDatabases(DATABASES, CounterWorkload::new);
      workload.prepare(endpoints);
      try (Workload.Client client = workload.client(endpoints, 0)) {
        // Each database has four fields.
        while (counters.keySet().stream().filter(name -> name.startsWith("sent ")).count() < 12) {
          client.step();
        }
      }
      workload.finish(endpoints);

      CheckResult result = workload.check().getFirst();

      assertThat(result.status()).as(result.detail()).isEqualTo(verdict);
      assertThat(result.detail()).contains("in database 14", "in database 15");
    } finally {
      node.stop(0);
    }
  }

  /** Serves {@code hincrby} and {@code hget}; with a leak, databases 14 and 15 are one. */
  private void count(HttpExchange exchange, boolean leaks) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String field = exchange.getRequestURI().getQuery().replaceFirst(".*key=(\\w+).*", "$1");
    String asked = path.substring(0, path.lastIndexOf('/') + 1) + field;
    String name = leaks ? asked.replace("15", "14") : asked;
    String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
    long value = counters.getOrDefault(name, 0L);
    if (path.endsWith("/hincrby")) {
      counters.put("sent " + asked, 1L);
      Long earlier = key == null ? null : counters.get(name + key);
      value = earlier == null ? counters.merge(name, 1L, Long::sum) : earlier;
      counters.put(name + key, value);
    }
    byte[] body = Long.toString(value).getBytes(StandardCharsets.US_ASCII);
    // On a new connection the JDK's server does not wait for a delayed acknowledgment.
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }
}
