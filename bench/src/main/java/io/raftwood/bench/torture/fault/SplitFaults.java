package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.cluster.NodeLog;
import io.raftwood.bench.torture.cluster.ObservedPlacement;
import io.raftwood.bench.torture.cluster.ObservedReplica;
import io.raftwood.bench.torture.cluster.TortureCluster;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
  private static final Pattern COPY =
      Pattern.compile("(data-\\d+)\\S*: copies the snapshot at index \\d+");

  /** Bounds the number of groups in a long run: each costs threads and memory. */
  private static final int SLOTS_MIN = 128;

  private static final Duration ACCEPTED_LIMIT = Duration.ofSeconds(20);
  private static final Duration PLAIN_LIMIT = Duration.ofSeconds(15);
  private static final Duration BETWEEN_OBSERVATIONS = Duration.ofMillis(250);

  private final FaultContext strike;
  private final TortureCluster cluster;
  private final List<NodeLog> logs;

  private enum Disturbance {
    KILL,
    KILL_ALL,
    PAUSE,
    WIPE,
    ISOLATE
  }

  private SplitFaults(FaultContext strike) {
    this.strike = strike;
    this.cluster = strike.cluster();
    this.logs = IntStream.range(0, cluster.size()).mapToObj(cluster::logFromNow).toList();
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
    String step = any(STEPS);
    Disturbance disturbance =
        any(
            Stream.of(Disturbance.values())
                .filter(one -> one != Disturbance.ISOLATE || strike.links().canBeCut())
                .toList());
    // Mostly the node that took the step, as it is about to take the next one.
    int offset = strike.random().nextInt(3) < 2 ? 0 : strike.random().nextInt(1, cluster.size());
    int groups = cluster.groups();
    String split = begin();
    // The last step is not logged if its response is lost.
    if (!Waits.untilAtOnce(
        TortureCluster.READY_LIMIT, () -> nodeAt(step).isPresent() || cluster.groups() > groups)) {
      return split + ", which did not reach '" + step + "'";
    }
    String done = disturb(disturbance, (nodeAt(step).orElse(0) + offset) % cluster.size());
    strike.links().heal();
    Waits.until(TortureCluster.READY_LIMIT, cluster.splits()::finished);
    return split + ", which after '" + step + "' met " + done;
  }

  private String begin() throws FaultNotDoneException {
    List<ObservedPlacement> wide =
        cluster.placements().dataGroups().stream()
            .filter(group -> group.endSlot() - group.firstSlot() >= SLOTS_MIN)
            .toList();
    if (wide.isEmpty()) {
      throw new FaultNotDoneException("no group has " + SLOTS_MIN + " slots");
    }
    ObservedPlacement parent = any(wide);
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

  private OptionalInt nodeAt(String step) {
    return IntStream.range(0, logs.size())
        .filter(node -> logs.get(node).find(STEP).stream().anyMatch(at -> at.group(1).equals(step)))
        .findFirst();
  }

  private String disturb(Disturbance disturbance, int node) throws IOException {
    return switch (disturbance) {
      case KILL -> "kill-one of " + ProcessFaults.kill(strike, List.of(node));
      case KILL_ALL -> "kill-all of " + ProcessFaults.kill(strike, strike.allShuffled());
      case PAUSE -> "pause-one of " + pause(node);
      case ISOLATE -> "isolate-one of " + NetworkFaults.isolate(strike, node);
      case WIPE -> "the loss of " + cluster.name(node) + ": " + wipe(node);
    };
  }

  private String pause(int node) throws IOException {
    cluster.processes().pause(node);
    strike.last();
    cluster.processes().resume(node);
    return cluster.name(node);
  }

  private String wipe(int node) throws IOException {
    cluster.processes().kill(node);
    NodeLog log = cluster.logFromNow(node);
    Waits.until(TortureCluster.READY_LIMIT, () -> othersLead(node));
    Map<String, Long> before = terms(node);
    String outcome = DamageFaults.replace(cluster, node);
    List<MatchResult> copies = log.find(COPY);
    terms(node)
        .forEach(
            (group, term) -> {
              long snapshots =
                  copies.stream()
                      .filter(copy -> copy.group(1).equals(group))
                      .map(MatchResult::group)
                      .distinct()
                      .count();
              long elections = term - before.getOrDefault(group, 0L);
              cluster.splits().copied(group + " on " + cluster.name(node), snapshots, elections);
            });
    return outcome;
  }

  private boolean othersLead(int dead) {
    return cluster.placements().dataGroups().stream()
        .allMatch(group -> LeaderDeath.anotherLeads(cluster, group.group(), dead));
  }

  /** The terms of the data groups, as another node than {@code victim} knows them. */
  private Map<String, Long> terms(int victim) {
    List<ObservedReplica> replicas = new ArrayList<>();
    Waits.until(
        ACCEPTED_LIMIT, () -> replicas.addAll(cluster.replicas((victim + 1) % cluster.size())));
    return replicas.stream()
        .filter(replica -> replica.group().startsWith("data-"))
        .collect(Collectors.toMap(ObservedReplica::group, ObservedReplica::term, Math::max));
  }

  private <T> T any(List<T> choices) {
    return choices.get(strike.random().nextInt(choices.size()));
  }
}
