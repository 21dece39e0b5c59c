package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.PlainHttp;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * A client of hustdb's API that knows all nodes, and repeats each put until it is acknowledged
 * before it sends the next.
 */
final class OrderedWriter {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final List<HttpReply.Header> LOGIN =
      PlainHttp.basic(TwoSites.USER + ":" + TwoSites.PASSWORD);
  private static final int VALUE_BYTES = 1000;

  private final Cluster cluster;
  private final String prefix;
  private final List<Write> acknowledged = new CopyOnWriteArrayList<>();

  record Write(String key, int node, Instant at) {}

  OrderedWriter(Cluster cluster, String prefix) {
    this.cluster = cluster;
    this.prefix = prefix;
  }

  List<Write> acknowledged() {
    return List.copyOf(acknowledged);
  }

  void write(BooleanSupplier stopped) {
    for (int node = 0; !stopped.getAsBoolean(); node = (node + 1) % cluster.size()) {
      try (HustdbClient client = cluster.client(node, TIMEOUT)) {
        while (!stopped.getAsBoolean() && put(client, node)) {
          Await.pause(Duration.ofMillis(20).toNanos());
        }
      } catch (IOException e) {
        // The next node gets the same put.
      }
      Await.pause(Duration.ofMillis(50).toNanos());
    }
  }

  private boolean put(HustdbClient client, int node) throws IOException {
    String key = prefix + acknowledged.size();
    return put(client, key, VALUE_BYTES) && acknowledged.add(new Write(key, node, Instant.now()));
  }

  /** Whether a put of so many random bytes is acknowledged. */
  static boolean put(HustdbClient client, String key, int bytes) throws IOException {
    byte[] value = new byte[bytes];
    new SplittableRandom(key.hashCode()).nextBytes(value);
    return client.request("PUT", "/put?key=" + key, LOGIN, value).status() == 200;
  }

  /** Those of {@code writes} that {@code node} does not find. */
  static List<Write> missing(Cluster cluster, int node, List<Write> writes) throws IOException {
    List<Write> missing = new ArrayList<>();
    try (HustdbClient client = cluster.client(node, TwoSites.LIMIT)) {
      for (Write write : writes) {
        int status = client.request("GET", "/exist?key=" + write.key, LOGIN, new byte[0]).status();
        assertThat(status).as(write.key).isIn(200, 404);
        if (status == 404) {
          missing.add(write);
        }
      }
    }
    return missing;
  }
}
