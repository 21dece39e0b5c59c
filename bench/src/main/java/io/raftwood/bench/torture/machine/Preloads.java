package io.raftwood.bench.torture.machine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The libraries that are preloaded into servers to inject faults of clocks and calls. Immutable.
 */
public final class Preloads {
  private static final String VARIABLE = "LD_PRELOAD";

  private final Optional<FakeClocks> clocks;
  private final Optional<CallFaults> calls;
  private final Optional<String> noCalls;
  private final Map<String, String> ofReads;

  private Preloads(
      Optional<FakeClocks> clocks,
      Optional<CallFaults> calls,
      Optional<String> noCalls,
      Map<String, String> ofReads) {
    this.clocks = clocks;
    this.calls = calls;
    this.noCalls = noCalls;
    this.ofReads = ofReads;
  }

  /**
   * Opens those of the wanted libraries that this machine supports.
   *
   * @param directory for what has to be compiled
   */
  public static Preloads open(boolean wantClocks, boolean wantCalls, Path directory) {
    Optional<FakeClocks> clocks = wantClocks ? FakeClocks.find() : Optional.empty();
    if (!wantCalls) {
      return new Preloads(clocks, Optional.empty(), Optional.of("no fault needs them"), Map.of());
    }
    try {
      return new Preloads(
          clocks, Optional.of(CallFaults.compile(directory)), Optional.empty(), Map.of());
    } catch (IOException e) {
      return new Preloads(clocks, Optional.empty(), Optional.of(e.getMessage()), Map.of());
    }
  }

  /** These libraries, and that of {@code disk}. */
  public Preloads with(SlowReads disk) {
    return new Preloads(clocks, calls, noCalls, disk.environment());
  }

  /** Why clocks cannot be faked; empty if they can. */
  public Optional<String> noClocks() {
    return clocks.isPresent()
        ? Optional.empty()
        : Optional.of("there is no libfaketime; install faketime");
  }

  /** Why calls cannot be intercepted; empty if they can. */
  public Optional<String> noCalls() {
    return noCalls;
  }

  /**
   * The environment of a server.
   *
   * @param clock the file that sets its wall clock
   * @param data the directory whose I/O is intercepted
   * @param control the file that sets the faults of its calls
   */
  public Map<String, String> environment(Path clock, Path data, Path control) {
    return together(clocks.map(fake -> fake.ofWall(clock)).orElse(Map.of()), data, control);
  }

  /**
   * Like {@link #environment}, but all clocks of the server run at {@code rate}.
   *
   * @throws IOException if this machine cannot fake clocks
   */
  public Map<String, String> drifting(double rate, Path data, Path control) throws IOException {
    FakeClocks fake = clocks.orElseThrow(() -> new IOException("no faults of clocks"));
    return together(fake.atRate(rate), data, control);
  }

  private Map<String, String> together(Map<String, String> ofClocks, Path data, Path control) {
    Map<String, String> all = new TreeMap<>(ofClocks);
    calls.ifPresent(faults -> add(faults.environment(data, control), all));
    add(ofReads, all);
    return all;
  }

  private static void add(Map<String, String> variables, Map<String, String> all) {
    variables.forEach((name, value) ->
        all.merge(name, value, (one, other) -> name.equals(VARIABLE) ? one + ":" + other : one));
  }
}
