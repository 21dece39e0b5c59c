package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.cluster.LargePuts;
import java.util.Locale;

/** Values of up to 32 MiB among the small ones of the clients. */
final class LargeValueFaults {
  private static final int KEYS = 3;
  private static final int VALUES_MAX = 8;
  private static final int SMALLEST_POWER = 16;
  private static final int LARGEST_POWER = 25;

  private LargeValueFaults() {}

  /** Puts values of 64 KiB to 32 MiB, one after another, for a while. */
  static String putSome(FaultContext strike) {
    long end = System.nanoTime() + strike.length().toNanos();
    int responded = 0;
    int sent = 0;
    long bytes = 0;
    while (sent < VALUES_MAX && System.nanoTime() - end < 0) {
      int size = size(strike);
      String group = strike.anyGroup();
      int key = strike.random().nextInt(KEYS);
      responded += strike.cluster().largePuts().put(strike.anyNode(), group, key, size) ? 1 : 0;
      bytes += size;
      sent++;
    }
    return String.format(
        Locale.ROOT, "%d values, %d MiB, %d answered with success", sent, bytes >> 20, responded);
  }

  /** Sizes are spread evenly over the orders of magnitude, but the maximum is more frequent. */
  private static int size(FaultContext strike) {
    int power = SMALLEST_POWER + strike.random().nextInt(LARGEST_POWER - SMALLEST_POWER + 2);
    return power > LARGEST_POWER - 1
        ? LargePuts.BYTES_MAX
        : (1 << power) + strike.random().nextInt(1 << power);
  }
}
