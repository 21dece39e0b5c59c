package io.raftwood.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.TableKey;
import io.raftwood.it.workload.CacheWrites;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes answer each endpoint in each case as the table of {@code
 * docs/internals/conformance.md} says; the page has a reason for each cell that differs from the
 * original.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class ConformanceTest {
  private static final int STOPPED = 2;
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  @TempDir Path directory;

  @Test
  void everyEndpointAnswersAsThePageSays() throws Exception {
    List<ConformanceCase.Endpoint> endpoints = ConformanceCase.endpoints();
    ConformancePage page = ConformancePage.load();
    ConformancePage found = page.withoutResponses();
    ClusterSpec spec = new TableKey().knownIn(ClusterSpec.calm(), directory);
    try (Cluster cluster = EmbeddedCluster.start(spec, directory)) {
      List<ConformanceCase.Kind> whole = new ArrayList<>(List.of(ConformanceCase.Kind.values()));
      whole.remove(ConformanceCase.Kind.NODE_DOWN);
      new CacheWrites(cluster).awaitWhole();
      try (HustdbClient client = cluster.client(0, TIMEOUT)) {
        play(client, endpoints, whole, found);
      }
      assertThat(cluster.stop(STOPPED)).isZero();
      try (HustdbClient client = cluster.client(0, TIMEOUT)) {
        awaitNamed(client, cluster.node(STOPPED));
        play(client, endpoints, List.of(ConformanceCase.Kind.NODE_DOWN), found);
      }
    }
    assertThat(found.text()).isEqualTo(page.text());
  }

  @Test
  void thePageHasAReasonForEachDifference() throws Exception {
    ConformancePage page = ConformancePage.load();
    assertThat(page.reasons()).containsExactlyInAnyOrderElementsOf(page.differences());
  }

  private static void play(
      HustdbClient client,
      List<ConformanceCase.Endpoint> endpoints,
      List<ConformanceCase.Kind> kinds,
      ConformancePage found)
      throws Exception {
    for (ConformanceCase.Endpoint endpoint : endpoints) {
      play(client, endpoint, kinds, found);
    }
  }

  private static void play(
      HustdbClient client,
      ConformanceCase.Endpoint endpoint,
      List<ConformanceCase.Kind> kinds,
      ConformancePage found)
      throws Exception {
    for (ConformanceCase.Kind kind : kinds) {
      Optional<ConformanceCase> one = endpoint.ofKind(kind);
      if (one.isPresent()) {
        found.responded(endpoint.name(), kind, response(client, one.get()));
      }
    }
  }

  private static String response(HustdbClient client, ConformanceCase one) throws Exception {
    for (ConformanceCase.Request seed : one.before()) {
      HttpReply reply = client.request(seed.method(), seed.target(), seed.bytes());
      assertThat(reply.status()).as("%s", seed).isEqualTo(200);
    }
    ConformanceCase.Request asked = one.request();
    return ConformanceCase.code(client.request(asked.method(), asked.target(), asked.bytes()));
  }

  /** Waits until the others have noticed that a node is gone, in all families. */
  private static void awaitNamed(HustdbClient client, NodeFiles node) {
    String address = node.http().getHostString() + ":" + node.http().getPort();
    Await.until(
        "Sync and Fail name " + address,
        Duration.ofSeconds(60),
        () -> {
          HttpReply put = client.request("PUT", "/put?key=down", new byte[] {'x'});
          HttpReply cached = client.request("PUT", "/cache/put?key=down", new byte[] {'x'});
          return put.header("Sync").filter(address::equals).isPresent()
              && cached.header("Fail").filter(address::equals).isPresent();
        });
  }
}
