package io.raftwood.bench.torture.cluster;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.Findings;
import io.raftwood.bench.torture.check.SlotNames;
import io.raftwood.bench.torture.disk.TabletNames;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The splits that a cluster has accepted, and what must hold during and after them. Thread-safe.
 */
public final class SplitChecks {
  private static final Duration CLEAN_LIMIT = Duration.ofSeconds(45);
  private static final Duration BETWEEN_READS = Duration.ofSeconds(1);

  private final TortureCluster cluster;
  private final Set<Integer> cuts = ConcurrentHashMap.newKeySet();
  private final Findings owners = new Findings("split: one owner for each slot", "maps");
  private final Findings hashes = new Findings("split: replicas equal meanwhile", "comparisons");
  private final Findings copies = new Findings("split: one copy after a wipe", "replicas");

  SplitChecks(TortureCluster cluster) {
    this.cluster = cluster;
  }

  /** Records that a split at {@code cut} was accepted, and therefore has to finish. */
  public void accepted(int cut) {
    cuts.add(cut);
  }

  /** Whether the map of every node shows all accepted splits. */
  public boolean finished() throws IOException {
    for (int node = 0; node < cluster.size() && !cuts.isEmpty(); node++) {
      if (!dataGroups(node).stream().map(ObservedPlacement::firstSlot).toList().containsAll(cuts)) {
        return false;
      }
    }
    return true;
  }

  /** Checks the map of {@code node}, and has it compare the replicas that respond. */
  public void observe(int node) throws IOException {
    dataGroups(node);
    for (GroupHashes group : cluster.check(node)) {
      if (group.complete(2)) {
        hashes.expect(!group.unequal(), group.toString());
      }
    }
  }

  /**
   * Records how many {@code snapshots} a wiped replica copied. Each new leader may send its own.
   */
  public void copied(String replica, long snapshots, long elections) {
    copies.expect(
        snapshots <= 1 + elections,
        replica + " copied " + snapshots + " snapshots during " + elections + " elections");
  }

  private List<ObservedPlacement> dataGroups(int node) throws IOException {
    List<ObservedPlacement> groups = ObservedPlacement.ofData(cluster.placements().groups(node));
    owners.expect(ObservedPlacement.coverEachSlotOnce(groups), cluster.name(node) + ": " + groups);
    return groups;
  }

  /** The verdicts after the last healing; none if no split was accepted. */
  public List<CheckResult> results() {
    if (cuts.isEmpty()) {
      return List.of();
    }
    String name = "split: finished and trimmed";
    String detail = "cuts at " + new TreeSet<>(cuts);
    if (!Waits.until(CLEAN_LIMIT, () -> finished() && cluster.placements().growthDone())) {
      return List.of(CheckResult.failed(name, detail), owners.result(), hashes.result());
    }
    return List.of(
        CheckResult.passed(name, detail),
        owners.result(),
        hashes.result(),
        copies.result(),
        eventually("split: no seed left", "nodes", this::findSeeds),
        eventually("split: no foreign row left", "stored names", this::findForeignRows));
  }

  private interface Search {
    void addTo(Findings findings) throws IOException;
  }

  private static CheckResult eventually(String name, String unit, Search search) {
    long deadline = System.nanoTime() + CLEAN_LIMIT.toNanos();
    CheckResult result = attempt(name, unit, search);
    while (!result.green() && System.nanoTime() - deadline < 0) {
      Waits.pause(BETWEEN_READS);
      result = attempt(name, unit, search);
    }
    return result;
  }

  private static CheckResult attempt(String name, String unit, Search search) {
    Findings findings = new Findings(name, unit);
    try {
      search.addTo(findings);
      return findings.result();
    } catch (IOException e) {
      return CheckResult.unknown(name, e.toString());
    }
  }

  private void findSeeds(Findings findings) {
    for (int node = 0; node < cluster.size(); node++) {
      String[] seeds = cluster.disks().data(node).resolve("seeds").toFile().list();
      findings.expect(
          seeds == null || seeds.length == 0, cluster.name(node) + ": " + Arrays.toString(seeds));
    }
  }

  /** One replica of each group is enough: their hashes are compared. A snapshot flushes it. */
  private void findForeignRows(Findings findings) throws IOException {
    cluster.snapshot(0);
    for (ObservedPlacement group : dataGroups(0)) {
      Path data = cluster.disks().data(cluster.number(group.wanted().get(0)));
      for (String name : TabletNames.of(data, group.group())) {
        findings.expect(group.owns(SlotNames.slot(name)), group.group() + " has " + name);
      }
    }
  }
}
