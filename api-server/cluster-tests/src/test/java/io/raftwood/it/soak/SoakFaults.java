package io.raftwood.it.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.torture.machine.CallFaults;
import io.raftwood.it.Await;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.ProcessCluster;
import java.io.IOException;
import java.time.Duration;

/** The faults that befall the cluster of a soak test. Each has ended when its method returns. */
final class SoakFaults {
  static final int KINDS = 3;

  /** Longer than the other faults and a restart, which must move nothing. */
  static final Duration HEALING_DELAY = Duration.ofSeconds(40);

  private static final Duration OUTAGE = Duration.ofSeconds(10);
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String REPLICAS = "tablets/data-.*";

  private final SoakCluster cluster;
  private final ProcessCluster nodes;
  private final SoakJournal journal;

  /** Which of the twins has the replicas. */
  private int twin;

  SoakFaults(SoakCluster cluster, SoakJournal journal) {
    this.cluster = cluster;
    this.nodes = cluster.nodes;
    this.journal = journal;
  }

  void strike(int kind) throws Exception {
    switch (kind) {
      case 0 -> kill(SoakCluster.LEADER);
      case 1 -> heal();
      default -> {
        hangDisk(SoakCluster.LEADER);
        freeze(SoakCluster.LEADER);
      }
    }
  }

  private void kill(int node) throws Exception {
    journal.say("killing " + name(node));
    nodes.kill(node);
    Await.pause(OUTAGE.toNanos());
    start(node);
  }

  private void freeze(int node) throws Exception {
    journal.say("freezing " + name(node));
    nodes.pause(node);
    Await.pause(OUTAGE.toNanos());
    nodes.resume(node);
    awaitVoter(node);
  }

  private void hangDisk(int node) throws Exception {
    journal.say("the disk of " + name(node) + " hangs");
    cluster.setDisk(node, CallFaults.Effect.HANG);
    try {
      awaitStatus("stall:" + name(node));
      Await.pause(OUTAGE.toNanos());
    } finally {
      cluster.setDisk(node, CallFaults.Effect.NONE);
    }
    awaitVoter(node);
  }

  /** The twin stays down until the other has its replicas, and returns as the spare. */
  private void heal() throws Exception {
    int dead = SoakCluster.TWINS.get(twin);
    NodeFiles files = nodes.node(dead);
    assertThat(files.bytes(REPLICAS)).as("replicas of " + name(dead)).isPositive();
    journal.say("killing " + name(dead) + " until it is healed");
    nodes.kill(dead);
    try {
      awaitStatus(name(dead) + " was healed at");
      awaitStatus("One zone may fail.");
      twin = 1 - twin;
    } finally {
      start(dead);
    }
    await(name(dead) + " deletes its replicas", dead, () -> files.bytes(REPLICAS) == 0);
  }

  void start(int node) throws IOException {
    cluster.launch(node);
    awaitVoter(node);
  }

  private void awaitVoter(int node) {
    await(
        name(node) + " votes",
        node,
        () -> cluster.ask(node, "GET", "/readyz?voter", SoakCluster.ADMIN) != null);
  }

  void awaitStatus(String text) {
    int node = SoakCluster.SURVIVOR;
    await(
        "the status says: " + text,
        node,
        () -> cluster.ask(node, "GET", "/admin/status", SoakCluster.ADMIN).contains(text));
  }

  private void await(String what, int node, Await.Condition condition) {
    Await.until(
        what,
        PATIENCE,
        () -> {
          Await.pause(Duration.ofMillis(500).toNanos());
          return condition.holds();
        },
        nodes.node(node)::logTail);
  }

  private String name(int node) {
    return nodes.node(node).name();
  }
}
