package io.raftwood.bench.torture.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The libraries that are preloaded into servers to inject faults of clocks and disks. Immutable.
 */
public final class Preloads {
  private static final String VARIABLE = "LD_PRELOAD";

  private final Optional<FakeClocks> clocks;
  private final Optional<SyncFaults> syncs;
  private final Optional<String> noSyncs;
  private final Map<String, String> ofReads;

  private Preloads(
      Optional<FakeClocks> clocks,
      Optional<SyncFaults> syncs,
      Optional<String> noSyncs,
      Map<String, String> ofReads) {
    this.clocks = clocks;
    this.syncs = syncs;
    this.noSyncs = noSyncs;
    this.ofReads = ofReads;
  }

  /**
   * Opens those of the wanted libraries that this machine supports.
   *
   * @param directory for what has to be compiled
   */
  public static Preloads open(boolean wantClocks, boolean wantSyncs, Path directory) {
    Optional<FakeClocks> clocks = wantClocks ? FakeClocks.find() : Optional.empty();
    if (!wantSyncs) {
      return new Preloads(clocks, Optional.empty(), Optional.of("no fault needs them"), Map.of());
    }
    try {
      return new Preloads(
          clocks, Optional.of(SyncFaults.compile(directory)), Optional.empty(), Map.of());
    } catch (IOException e) {
      return new Preloads(clocks, Optional.empty(), Optional.of(e.getMessage()), Map.of());
    }
  }

  /** These libraries, and that of {@code disk}. */
  public Preloads with(SlowReads disk) {
    return new Preloads(clocks, syncs, noSyncs, disk.environment());
  }

  /** Why clocks cannot be faked; empty if they can. */
  public Optional<String> noClocks() {
    return clocks.isPresent()
        ? Optional.empty()
        : Optional.of("there is no libfaketime; install faketime");
  }

  /** Why syncs cannot be intercepted; empty if they can. */
  public Optional<String> noSyncs() {
    return noSyncs;
  }

  /**
   * The environment of a server.
   *
   * @param clock the file that sets its wall clock
   * @param data the directory whose syncs are intercepted
   * @param order the file that sets the sync fault
   */
  public Map<String, String> environment(Path clock, Path data, Path order) {
    return together(clocks.map(fake -> fake.ofWall(clock)).orElse(Map.of()), data, order);
  }

  /**
   * Like {@link #environment}, but all clocks of the server run at {@code rate}.
   *
   * @throws IOException if this machine cannot fake clocks
   */
  public Map<String, String> drifting(double rate, Path data, Path order) throws IOException {
    FakeClocks fake = clocks.orElseThrow(() -> new IOException("no faults of clocks"));
    return together(fake.atRate(rate), data, order);
  }

  private Map<String, String> together(Map<String, String> ofClocks, Path data, Path order) {
    Map<String, String> all = new TreeMap<>(ofClocks);
    syncs.ifPresent(faults -> add(faults.environment(data, order), all));
    add(ofReads, all);
    return all;
  }

  private static void add(Map<String, String> variables, Map<String, String> all) {
    variables.forEach(
        (name, value) ->
            all.merge(
                name, value, (one, other) -> name.equals(VARIABLE) ? one + ":" + other : one));
  }
}
