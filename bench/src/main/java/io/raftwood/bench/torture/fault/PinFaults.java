package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.check.SlotNames;
import io.raftwood.bench.torture.cluster.Pins;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Pins a database, moves its pin or unpins it. */
final class PinFaults {
  private static final List<String> STEPS = List.of("checked", "fencing", "verified", "adopting");
  private static final Pattern STEP = Pattern.compile("change of the slot rule: (\\w+)");
  private static final Duration ATTEMPT = Duration.ofSeconds(3);
  private static final int ATTEMPTS = 8;

  private PinFaults() {}

  /** Only asks for changes. A stored key, a split or another fault may prevent each. */
  static String plain(FaultContext strike) throws IOException {
    int accepted = 0;
    long end = System.nanoTime() + strike.length().toNanos();
    do {
      accepted += request(strike) ? 1 : 0;
      Waits.until(ATTEMPT, () -> strike.cluster().placements().pins().settled().isPresent());
    } while (System.nanoTime() - end < 0);
    if (accepted == 0) {
      throw new FaultNotDoneException("no node accepted a change of the pin");
    }
    return "database " + Pins.CHANGING_DATABASE + ", " + accepted + " times";
  }

  /** Asks for changes until one reaches a chosen step, and disturbs it there. */
  static String disturbed(FaultContext strike) throws IOException {
    strike.awaitWhole();
    if (strike.cluster().groups() == 1) {
      throw new FaultNotDoneException("with one group a pin has no steps");
    }
    StepDisturbance disturbance = new StepDisturbance(strike, STEP, STEPS);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      request(strike);
      if (Waits.untilAtOnce(ATTEMPT, disturbance::isDue)) {
        String met = disturbance.inject();
        strike.cluster().placements().pins().awaitSettled();
        return "database " + Pins.CHANGING_DATABASE + met;
      }
    }
    throw new FaultNotDoneException("no change of the pin reached '" + disturbance.step() + "'");
  }

  private static boolean request(FaultContext strike) {
    OptionalInt slot =
        strike.random().nextInt(3) == 0
            ? OptionalInt.empty()
            : OptionalInt.of(strike.random().nextInt(SlotNames.SLOTS));
    try {
      strike.cluster().placements().pins().change(strike.anyNode(), Pins.CHANGING_DATABASE, slot);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
