package io.raftwood.it.workload;

import io.raftwood.it.Cluster;
import io.raftwood.it.RunningClients;
import io.raftwood.it.TestSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Random operations of all families, the cache and the comparisons among them: each response, and
 * in the end every listing and statistic of every node, is what a plain model says. It must be
 * verified last, when the other workloads have deleted their records.
 */
public final class ModelWorkload implements Workload {
  private static final int CLIENTS = 24;

  private final Cluster cluster;
  private final int operationsEach;
  private final List<ModelClient> clients = new ArrayList<>();
  private final Progress progress;

  public ModelWorkload(Cluster cluster, int dataGroups, int operations, long seed) {
    this.cluster = cluster;
    this.operationsEach = operations / CLIENTS;
    this.progress = new Progress(CLIENTS * operationsEach);
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(new ModelClient(i, cluster, dataGroups, seed));
    }
  }

  @Override
  public RunningClients start() {
    return RunningClients.start(
        CLIENTS,
        number -> {
          try (ModelClient client = clients.get(number)) {
            for (int i = 0; i < operationsEach; i++) {
              progress.run(() -> client.run(1));
            }
          }
        });
  }

  @Override
  public Duration limit() {
    return Duration.ofMinutes(8);
  }

  @Override
  public Optional<Progress> progress() {
    return Optional.of(progress);
  }

  @Override
  public void verify() throws Exception {
    cluster.awaitEqualReplicas();
    int records = new ModelledRecords(clients).assertEqualThroughEachNode(cluster);
    long repeated = clients.stream().mapToLong(ModelClient::repeated).sum();
    TestSettings.say(
        "model",
        "%d operations, %d requests retried, %d records equal on each node"
            .formatted(progress.done(), repeated, records));
  }
}
