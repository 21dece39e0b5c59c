package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.ProcessCluster;
import io.raftwood.server.ServerMain;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that has begun to listen, and finds that it cannot start. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
class FailedStartIT {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @TempDir Path directory;

  /** It used to answer first, after the ten seconds that a request may take. */
  @Test
  void endsAtOnceAlthoughSomebodyWaitsForAnAnswer() throws Exception {
    ClusterSpec spec = new ClusterSpec(1, 1, Map.of(), Map.of(), false);
    try (ProcessCluster cluster = ProcessCluster.start(spec, directory)) {
      cluster.kill(0);
      Files.writeString(cluster.node(0).data().resolve("tablets/meta@0/CURRENT"), "damaged");
      cluster.launch(0);
      CompletableFuture<Optional<HttpReply>> response =
          CompletableFuture.supplyAsync(
              () -> askOnce(cluster, 0), Thread.ofPlatform().daemon()::start);
      assertThat(cluster.process(0).awaitExit(LIMIT)).isEqualTo(ServerMain.EXIT_FAULT);
      assertThat(response.join()).isEmpty();
      assertThat(cluster.node(0).logLines())
          .anyMatch(line -> line.contains("FAULT, the node cannot start: cannot open group meta"));
    }
  }

  @Test
  void endsAtOnceWhenTheClusterRefusesIt() throws Exception {
    ClusterSpec spec = new ClusterSpec(1, 1, Map.of(), Map.of(), false);
    try (ProcessCluster cluster = ProcessCluster.start(spec, directory)) {
      int unknown = cluster.prepareNode(directory);
      cluster.launch(unknown);
      CompletableFuture<Optional<HttpReply>> response =
          CompletableFuture.supplyAsync(
              () -> askOnce(cluster, unknown), Thread.ofPlatform().daemon()::start);
      assertThat(cluster.process(unknown).awaitExit(LIMIT)).isEqualTo(ServerMain.EXIT_REFUSED);
      assertThat(response.join()).isEmpty();
      assertThat(cluster.node(unknown).logLines()).anyMatch(line -> line.contains("nodes add"));
    }
  }

  /** The answer to the first request that the node takes; empty if its connection broke. */
  private static Optional<HttpReply> askOnce(ProcessCluster cluster, int node) {
    while (cluster.process(node).running()) {
      try (HustdbClient client = cluster.client(node, LIMIT)) {
        return Optional.of(client.request("GET", "/get?key=a", new byte[0]));
      } catch (ConnectException e) {
        Thread.onSpinWait();
      } catch (IOException e) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }
}
