package io.raftwood.it.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.it.Cluster;
import io.raftwood.it.RunningClients;
import io.raftwood.it.TestSettings;
import io.raftwood.it.workload.TreeCalls.Answer;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Rule 11 of tree nodes: of many clients that insert the same key one wins, and no increment by
 * compare-and-set is lost.
 */
public final class TreeWorkload implements Workload {
  private static final String NAME = "tree";
  private static final int CLIENTS = 8;
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private final Cluster cluster;
  private final AtomicInteger done = new AtomicInteger();

  public TreeWorkload(Cluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public RunningClients start() throws InterruptedException {
    try (TreeCalls calls = new TreeCalls(cluster, 0)) {
      calls.untilKnown("create", "tree_id=t", "create");
      insertAtOnce(cluster);
      calls.untilKnown("insert", "tree_id=t&key=counter&value=0", "counter");
    }
    RunningClients clients = new RunningClients(CLIENTS);
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(
          i,
          number -> {
            try (TreeCalls calls = new TreeCalls(cluster, number)) {
              for (int turn = 0; !clients.stopped(); turn++) {
                done.addAndGet(increment(calls, number + "-" + turn));
              }
            }
          });
    }
    return clients;
  }

  @Override
  public Duration limit() {
    return LIMIT;
  }

  @Override
  public void verify() {
    try (TreeCalls calls = new TreeCalls(cluster, 0)) {
      Answer counter = calls.untilKnown("get", "tree_id=t&key=counter", "read");
      TestSettings.say(NAME, done + " increments");
      assertThat(counter.data()).isEqualTo(done.toString());
      assertThat(done.get()).isGreaterThan(20);
    }
  }

  private static void insertAtOnce(Cluster cluster) throws InterruptedException {
    int keys = 50;
    Queue<String> leaves = new ConcurrentLinkedQueue<>();
    CyclicBarrier together = new CyclicBarrier(CLIENTS);
    try (RunningClients clients =
        RunningClients.start(
            CLIENTS,
            number -> {
              try (TreeCalls calls = new TreeCalls(cluster, number)) {
                for (int i = 0; i < keys; i++) {
                  together.await(LIMIT.toSeconds(), TimeUnit.SECONDS);
                  String form =
                      TreeCalls.form("tree_id", "t", "key", "k" + i, "value", "" + number);
                  Answer response = calls.untilKnown("insert", form, number + "-insert-" + i);
                  assertThat(response.code()).isZero();
                  if (response.envelope().get("data") != null) {
                    leaves.add(i + " " + response.data());
                  }
                }
              }
            })) {
      clients.finish(LIMIT);
    }
    assertThat(leaves).hasSize(keys);
    assertThat(leaves.stream().map(leaf -> leaf.split(" ")[0]).distinct()).hasSize(keys);
    TestSettings.say(
        NAME, keys + " keys, each inserted by " + CLIENTS + " clients at once: one id each");
  }

  /** Tries once; how many increments that were: 1 or 0. */
  private static int increment(TreeCalls calls, String id) {
    String before = calls.untilKnown("get", "tree_id=t&key=counter", id + "-get").data();
    String after = Integer.toString(Integer.parseInt(before) + 1);
    String form =
        TreeCalls.form("tree_id", "t", "key", "counter", "old_value", before, "value", after);
    Answer response = calls.untilKnown("setcas", form, id + "-set");
    assertThat(response.code()).isIn(0, 804);
    return response.code() == 0 ? 1 : 0;
  }
}
