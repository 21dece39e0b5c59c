package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.cluster.TortureCluster;
import io.raftwood.bench.torture.timeline.Timeline;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A series of power cuts of all nodes at once, each after a fixed number of responses. */
public final class PowerCuts {
  private static final Duration RESPONSES_LIMIT = Duration.ofMinutes(3);
  private static final int MOMENT_MAX_MILLIS = 300;

  private final TortureCluster cluster;
  private final Timeline timeline;
  private final Random random;
  private final Consumer<String> progress;

  /**
   * Cuts at moments chosen by {@code seed}, and records them in {@code timeline}.
   *
   * @param progress receives a message for each cut
   */
  public PowerCuts(
      TortureCluster cluster, Timeline timeline, long seed, Consumer<String> progress) {
    this.cluster = cluster;
    this.timeline = timeline;
    this.progress = progress;
    this.random = new Random(new SplittableRandom(~seed).nextLong());
  }

  /**
   * Performs the cuts; all nodes are restarting when this returns.
   *
   * @param responsesBetween how many operations must complete before each cut
   * @throws IOException if the load stalls, or the machine refuses
   */
  public void run(int cuts, int responsesBetween) throws IOException {
    for (int i = 0; i < cuts && !Thread.currentThread().isInterrupted(); i++) {
      long wanted = timeline.responded() + responsesBetween;
      if (!Waits.until(RESPONSES_LIMIT, () -> timeline.responded() >= wanted)) {
        long lacking = wanted - timeline.responded();
        throw new IOException(
            lacking + " answers were lacking after " + RESPONSES_LIMIT + "\n" + cluster.logs());
      }
      Waits.pause(Duration.ofMillis(random.nextInt(MOMENT_MAX_MILLIS)));
      cut();
      progress.accept("power cut " + (i + 1) + ", after " + timeline.responded() + " answers");
    }
  }

  private void cut() throws IOException {
    List<Integer> nodes = IntStream.range(0, cluster.size()).boxed().collect(Collectors.toList());
    Collections.shuffle(nodes, random);
    long start = timeline.now();
    cluster.disks().cutPower(nodes);
    for (int node : nodes) {
      cluster.processes().launch(node);
    }
    timeline.fault(
        FaultKind.POWER_CUT.token(), "all, after " + timeline.responded() + " answers", start);
  }
}
