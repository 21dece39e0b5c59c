package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.cluster.NodeLog;
import io.raftwood.bench.torture.cluster.ObservedReplica;
import io.raftwood.bench.torture.cluster.TortureCluster;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Disturbs a node as soon as a randomly chosen step of a split or a pin is logged. */
final class StepDisturbance {
  private static final Pattern COPY =
      Pattern.compile("(data-\\d+)\\S*: copies the snapshot at index \\d+");
  private static final Duration STATUS_LIMIT = Duration.ofSeconds(20);

  private final FaultContext strike;
  private final TortureCluster cluster;
  private final List<NodeLog> logs;
  private final Pattern line;
  private final String step;
  private final Kind kind;
  private final int offset;

  private enum Kind {
    KILL,
    KILL_ALL,
    PAUSE,
    WIPE,
    ISOLATE
  }

  /** Reads the logs from now on. The first group of {@code line} is one of {@code steps}. */
  StepDisturbance(FaultContext strike, Pattern line, List<String> steps) {
    this.strike = strike;
    this.cluster = strike.cluster();
    this.logs = IntStream.range(0, cluster.size()).mapToObj(cluster::logFromNow).toList();
    this.line = line;
    this.step = strike.any(steps);
    this.kind =
        strike.any(
            Stream.of(Kind.values())
                .filter(one -> one != Kind.ISOLATE || strike.links().canBeCut())
                .toList());
    // Mostly the node that took the step, as it is about to take the next one.
    this.offset = strike.random().nextInt(3) < 2 ? 0 : strike.random().nextInt(1, cluster.size());
  }

  String step() {
    return step;
  }

  boolean isDue() {
    return nodeAtStep().isPresent();
  }

  /** Disturbs and heals; returns a clause for the report. */
  String inject() throws IOException {
    String done = disturb((nodeAtStep().orElse(0) + offset) % cluster.size());
    strike.links().heal();
    return ", which after '" + step + "' met " + done;
  }

  private OptionalInt nodeAtStep() {
    return IntStream.range(0, logs.size())
        .filter(node -> logs.get(node).find(line).stream().anyMatch(at -> at.group(1).equals(step)))
        .findFirst();
  }

  private String disturb(int node) throws IOException {
    return switch (kind) {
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
        .forEach((group, term) -> {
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
        STATUS_LIMIT, () -> replicas.addAll(cluster.replicas((victim + 1) % cluster.size())));
    return replicas.stream()
        .filter(replica -> replica.group().startsWith("data-"))
        .collect(Collectors.toMap(ObservedReplica::group, ObservedReplica::term, Math::max));
  }
}
