package io.raftwood.bench.torture.lasting;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.HealthCheck;
import io.raftwood.bench.torture.check.ServiceCheck;
import io.raftwood.bench.torture.cluster.ObservedPlacement;
import io.raftwood.bench.torture.cluster.ObservedReplica;
import io.raftwood.bench.torture.cluster.TortureCluster;
import io.raftwood.bench.torture.fault.FaultCoverage;
import io.raftwood.bench.torture.fault.HeldFault;
import io.raftwood.bench.torture.fault.LastingFault;
import io.raftwood.bench.torture.network.Links;
import io.raftwood.bench.torture.timeline.Timeline;
import io.raftwood.bench.torture.timeline.Waits;
import io.raftwood.bench.torture.workload.SteadyWorkload;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Lasting faults, one after another, each on a whole cluster.
 *
 * @param verdicts receives each result as soon as it is known
 * @param progress receives progress messages
 */
public record LastingSchedule(
    TortureCluster cluster,
    Links links,
    Timeline timeline,
    SteadyWorkload load,
    Consumer<CheckResult> verdicts,
    Consumer<String> progress) {

  /** Holds those of {@code faults} that are possible; stops if the cluster does not recover. */
  public void run(List<LastingFault> faults, FaultCoverage coverage) {
    for (LastingFault fault : faults) {
      if (!coverage.possible().contains(fault.kind())) {
        continue;
      }
      if (!Waits.until(TortureCluster.READY_LIMIT, this::whole)) {
        report(CheckResult.failed("recovery", "the cluster is not whole before " + fault));
        return;
      }
      try {
        hold(fault, coverage);
      } catch (IOException e) {
        report(CheckResult.failed("fault " + fault, e.getMessage()));
      }
    }
  }

  /** A node is ready before it has caught up, and only then may another one fail. */
  private boolean whole() throws IOException {
    for (int node = 0; node < cluster.size(); node++) {
      if (cluster.spare(node).isEmpty()) {
        return false;
      }
    }
    return cluster.whole();
  }

  private void hold(LastingFault fault, FaultCoverage coverage) throws IOException {
    ObservedPlacement first = cluster.placements().dataGroups().get(0);
    // Mostly the successor of the last victim, so the faults go round the nodes.
    int leader = cluster.leader(first.group()).orElse(0);
    String whom =
        fault.target() == LastingFault.Target.ALL ? "nodes" : cluster.name(fault.struck(leader));
    String name = fault + " " + whom;
    load.aim(fault.sound(leader), first::owns);
    HeldFault held = new HeldFault(fault, cluster, links, timeline, leader);
    held.prepare();
    Map<String, Long> terms = terms();
    ServiceCheck service = new ServiceCheck(fault.bound(), fault.steadyGap());
    HealthCheck health = new HealthCheck();
    try (Probes probes = new Probes(cluster, timeline)) {
      start(probes, fault, leader, service, health);
      progress.accept(name + " from " + Instant.now());
      held.hold();
    } finally {
      long onset = held.onsets().get(0);
      coverage.struck(fault.kind());
      timeline.fault(fault.kind().token(), whom, onset);
      report(service.result("service: " + name, held.onsets(), held.end()));
      health
          .result("health: " + name, onset, onset + fault.bound().toNanos(), held.end())
          .ifPresent(this::report);
    }
    if (fault.keepsTerms()) {
      Map<String, Long> after = terms();
      report(
          after.equals(terms)
              ? CheckResult.passed("terms: " + name, "unchanged " + terms)
              : CheckResult.failed("terms: " + name, terms + " became " + after));
    }
  }

  private static void start(
      Probes probes, LastingFault fault, int leader, ServiceCheck service, HealthCheck health) {
    for (int node : fault.sound(leader)) {
      probes.ofService(node, service);
      if (fault.leavesNoSpare()) {
        probes.ofHealth(node, health);
      }
    }
    for (int node = 0; fault.stallsDisk() && node < LastingFault.NODES; node++) {
      probes.ofReadiness(node, node != fault.struck(leader), health);
    }
  }

  /** The highest term of each group that any node knows. */
  private Map<String, Long> terms() throws IOException {
    Map<String, Long> terms = new TreeMap<>();
    for (int node = 0; node < cluster.size(); node++) {
      for (ObservedReplica replica : cluster.replicas(node)) {
        terms.merge(replica.group(), replica.term(), Math::max);
      }
    }
    return terms;
  }

  private void report(CheckResult result) {
    progress.accept(result.toString());
    verdicts.accept(result);
  }
}
