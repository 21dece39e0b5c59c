package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.cluster.ObservedPlacement;
import io.raftwood.bench.torture.cluster.TortureCluster;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/** Splits a data group, and disturbs a node as soon as a chosen step of the split is logged. */
final class SplitFaults {
  private static final List<String> STEPS =
      List.of(
          "begun",
          "prepared",
          "cloning",
          "seeded",
          "narrowed",
          "installed",
          "started",
          "elected",
          "done");
  private static final Pattern STEP = Pattern.compile("split of \\S+ into \\S+: (\\w+)");

  /** Bounds the number of groups in a long run: each costs threads and memory. */
  private static final int SLOTS_MIN = 128;

  private static final Duration ACCEPTED_LIMIT = Duration.ofSeconds(20);
  private static final Duration PLAIN_LIMIT = Duration.ofSeconds(15);
  private static final Duration BETWEEN_OBSERVATIONS = Duration.ofMillis(250);

  private final FaultContext strike;
  private final TortureCluster cluster;

  private SplitFaults(FaultContext strike) {
    this.strike = strike;
    this.cluster = strike.cluster();
  }

  /** Only splits. Another fault may keep the split from finishing until that is healed. */
  static String plain(FaultContext strike) throws IOException {
    String split = new SplitFaults(strike).begin();
    Waits.until(PLAIN_LIMIT, strike.cluster().splits()::finished);
    return split;
  }

  /** Splits, disturbs and heals. The split must then finish by itself. */
  static String disturbed(FaultContext strike) throws IOException {
    strike.awaitWhole();
    SplitFaults fault = new SplitFaults(strike);
    Thread observer = new Thread(fault::observe, "split-observer");
    observer.setDaemon(true);
    observer.start();
    try {
      return fault.disturbAtAnyStep();
    } finally {
      observer.interrupt();
    }
  }

  private void observe() {
    for (int turn = 0; !Thread.currentThread().isInterrupted(); turn++) {
      try {
        cluster.splits().observe(turn % cluster.size());
      } catch (IOException e) {
        // This node is being disturbed: the next one is asked.
      }
      Waits.pause(BETWEEN_OBSERVATIONS);
    }
  }

  private String disturbAtAnyStep() throws IOException {
    StepDisturbance disturbance = new StepDisturbance(strike, STEP, STEPS);
    int groups = cluster.groups();
    String split = begin();
    // The last step is not logged if its response is lost.
    if (!Waits.untilAtOnce(
        TortureCluster.READY_LIMIT, () -> disturbance.isDue() || cluster.groups() > groups)) {
      return split + ", which did not reach '" + disturbance.step() + "'";
    }
    String met = disturbance.inject();
    Waits.until(TortureCluster.READY_LIMIT, cluster.splits()::finished);
    return split + met;
  }

  private String begin() throws FaultNotDoneException {
    List<ObservedPlacement> wide =
        cluster.placements().dataGroups().stream()
            .filter(group -> group.endSlot() - group.firstSlot() >= SLOTS_MIN)
            .toList();
    if (wide.isEmpty()) {
      throw new FaultNotDoneException("no group has " + SLOTS_MIN + " slots");
    }
    ObservedPlacement parent = strike.any(wide);
    int third = (parent.endSlot() - parent.firstSlot()) / 3;
    int cut = parent.firstSlot() + third + strike.random().nextInt(third);
    AtomicReference<String> refusal = new AtomicReference<>();
    Waits.Condition accepted =
        () -> {
          try {
            cluster.placements().split(strike.anyNode(), parent.group(), cut);
            return true;
          } catch (IOException e) {
            refusal.set(e.getMessage());
            // An earlier request may have been accepted without a response.
            return cluster.placements().groups(strike.anyNode()).stream()
                .anyMatch(group -> group.firstSlot() == cut);
          }
        };
    if (!Waits.until(ACCEPTED_LIMIT, accepted)) {
      throw new FaultNotDoneException("no node accepted the split: " + refusal.get());
    }
    cluster.splits().accepted(cut);
    return parent.group() + " at slot " + cut;
  }
}
