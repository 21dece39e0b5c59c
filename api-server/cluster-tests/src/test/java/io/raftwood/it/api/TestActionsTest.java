package io.raftwood.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.TestSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The original's test actions pass through each of three nodes, without users and with them. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
@Tag("long")
class TestActionsTest {
  private static final String NAME = "test-actions";
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String USER = "huststore";
  private static final String CREDENTIALS = USER + ":" + USER;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyActionPassesThroughEachNode(boolean users) throws Exception {
    ClusterSpec spec =
        ClusterSpec.calm()
            .with("auth.enabled", Boolean.toString(users))
            .with("auth.iterations", "1000");
    Optional<String> credentials = Optional.of(CREDENTIALS).filter(some -> users);
    try (Cluster cluster = EmbeddedCluster.start(spec, directory)) {
      if (users) {
        addUser(cluster);
      }
      for (int node = 0; node < cluster.size(); node++) {
        try (HustdbClient client = cluster.client(node, TIMEOUT)) {
          awaitAdmitted(client, credentials);
          int passed = new TestActions(client, credentials).play();
          String name = cluster.node(node).name();
          TestSettings.say(NAME, passed + " passed through " + name + ", users: " + users);
        }
      }
      if (!users) {
        cluster.awaitEqualReplicas();
      }
    }
  }

  private static void addUser(Cluster cluster) throws Exception {
    String query = "name=" + USER + "&roles=read,write,admin";
    assertThat(new PlainHttp(cluster).addFirstUser(query, USER)).isEqualTo(200);
  }

  /**
   * A user that another node made is known a moment later; and a node that was late to start is
   * ready before it votes on the cache.
   */
  private static void awaitAdmitted(HustdbClient client, Optional<String> credentials) {
    Await.until("admitted", LIMIT, () -> new TestActions(client, credentials).admitted());
  }
}
