package io.raftwood.it;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Random operations of all families, the cache and the comparisons among them: each response, and
 * in the end every listing and statistic of every node, is what a plain model says. It must be
 * verified last, when the other workloads have deleted their records.
 */
final class ModelWorkload implements Workload {
  private static final int CLIENTS = 24;

  private final Cluster cluster;
  private final int operationsEach;
  private final List<ModelClient> clients = new ArrayList<>();
  private final AtomicInteger done = new AtomicInteger();

  ModelWorkload(Cluster cluster, int dataGroups, int operations, long seed) {
    this.cluster = cluster;
    this.operationsEach = operations / CLIENTS;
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
              client.run(1);
              done.incrementAndGet();
            }
          }
        });
  }

  @Override
  public Duration limit() {
    return Duration.ofMinutes(8);
  }

  @Override
  public double progress() {
    return (double) done.get() / (CLIENTS * operationsEach);
  }

  @Override
  public void verify() throws Exception {
    cluster.awaitEqualReplicas();
    int records = new ModelledRecords(clients).assertEqualThroughEachNode(cluster);
    long repeated = clients.stream().mapToLong(ModelClient::repeated).sum();
    TestSettings.say(
        "model",
        "%d operations, %d requests retried, %d records equal on each node"
            .formatted(done.get(), repeated, records));
  }
}
