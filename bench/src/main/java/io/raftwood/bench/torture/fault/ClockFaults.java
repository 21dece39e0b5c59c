package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;

/** Clock faults. Each method returns a description of its target. */
final class ClockFaults {
  private static final int HOURS_MAX = 48;
  private static final int PER_MILLE_MAX = 50;
  private static final int PER_MILLE_MIN = 10;

  /** A node needs some seconds to start, and should then run for a while. */
  private static final Duration DRIFT_START = Duration.ofSeconds(15);

  /** libfaketime caches the old time for a second; no other clock may go wrong meanwhile. */
  private static final Duration CLOCK_CACHED = Duration.ofSeconds(2);

  private ClockFaults() {}

  /** One node's wall clock jumps hours ahead or back, and returns. */
  static String jump(FaultContext strike, int node) throws IOException {
    int hours = 1 + strike.random().nextInt(HOURS_MAX);
    long seconds = Duration.ofHours(strike.random().nextBoolean() ? hours : -hours).toSeconds();
    strike.cluster().setClock(node, seconds);
    strike.last();
    strike.cluster().setClock(node, 0);
    Waits.pause(CLOCK_CACHED);
    return strike.cluster().name(node) + " " + seconds / 3600 + " h";
  }

  /** Restarts one node with all its clocks running fast or slow. */
  static String drift(FaultContext strike) throws IOException {
    int node = strike.oftenLeader();
    int perMille = PER_MILLE_MIN + strike.random().nextInt(PER_MILLE_MAX - PER_MILLE_MIN + 1);
    double rate = 1 + (strike.random().nextBoolean() ? perMille : -perMille) / 1000.0;
    strike.cluster().processes().kill(node);
    strike.cluster().processes().launchDrifting(node, rate);
    Waits.until(DRIFT_START, () -> strike.cluster().ready(node));
    strike.last();
    strike.cluster().processes().kill(node);
    strike.cluster().processes().launch(node);
    return String.format(Locale.ROOT, "%s at %.3f", strike.cluster().name(node), rate);
  }
}
