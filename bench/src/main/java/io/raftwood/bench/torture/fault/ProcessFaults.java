package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Process faults, and admin requests at bad moments. Each method returns its target. */
final class ProcessFaults {
  private static final Duration PAUSE_MAX = Duration.ofSeconds(20);
  private static final Duration BETWEEN_STARTS = Duration.ofSeconds(4);
  private static final Duration BETWEEN_FREEZES = Duration.ofSeconds(1);
  private static final Duration BETWEEN_TRANSFERS = Duration.ofMillis(700);
  private static final Duration BETWEEN_SNAPSHOTS = Duration.ofMillis(300);

  private ProcessFaults() {}

  /** Kills {@code nodes} at once, and restarts them. */
  static String kill(FaultContext strike, List<Integer> nodes) throws IOException {
    for (int node : nodes) {
      strike.cluster().processes().kill(node);
    }
    strike.moment(strike.length());
    for (int node : nodes) {
      strike.cluster().processes().launch(node);
    }
    return strike.names(nodes);
  }

  /** SIGSTOP for {@code nodes}, and SIGCONT. */
  static String pause(FaultContext strike, List<Integer> nodes, Duration runTime)
      throws IOException {
    for (int node : nodes) {
      strike.cluster().processes().pause(node);
    }
    long longest = Math.max(1001, Math.min(PAUSE_MAX.toMillis(), runTime.toMillis() / 4));
    Waits.pause(Duration.ofMillis(1000 + strike.random().nextInt((int) longest - 1000)));
    for (int node : nodes) {
      strike.cluster().processes().resume(node);
    }
    return strike.names(nodes);
  }

  /** Kills one node again and again. */
  static String restartLoop(FaultContext strike) throws IOException {
    int node = strike.oftenLeader();
    int rounds = 2 + strike.random().nextInt(3);
    for (int i = 0; i < rounds && !Thread.currentThread().isInterrupted(); i++) {
      strike.cluster().processes().kill(node);
      strike.cluster().processes().launch(node);
      strike.moment(BETWEEN_STARTS);
    }
    return strike.cluster().name(node) + " " + rounds + " times";
  }

  /** Freezes one node again and again. */
  static String freezeLoop(FaultContext strike) throws IOException {
    int node = strike.oftenLeader();
    int rounds = 2 + strike.random().nextInt(2);
    for (int i = 0; i < rounds; i++) {
      freeze(strike, node, strike.length());
      strike.moment(BETWEEN_FREEZES);
    }
    return strike.cluster().name(node) + " " + rounds + " times";
  }

  static void freeze(FaultContext strike, int node, Duration time) throws IOException {
    strike.cluster().processes().pause(node);
    Waits.pause(time);
    strike.cluster().processes().resume(node);
  }

  /** Asks for one leader after another. */
  static String transferLeaders(FaultContext strike) {
    long end = System.nanoTime() + strike.length().toNanos();
    int done = 0;
    while (System.nanoTime() - end < 0 && !Thread.currentThread().isInterrupted()) {
      try {
        strike.cluster().transfer(strike.anyNode(), strike.anyGroup(), strike.anyNode());
        done++;
      } catch (IOException e) {
        // Rejected, or the node does not respond just now: the next attempt may succeed.
      }
      Waits.pause(BETWEEN_TRANSFERS);
    }
    return done + " asked for";
  }

  /** Asks for one snapshot after another. */
  static String takeSnapshots(FaultContext strike) {
    long end = System.nanoTime() + strike.length().toNanos();
    int done = 0;
    while (System.nanoTime() - end < 0 && !Thread.currentThread().isInterrupted()) {
      try {
        strike.cluster().snapshot(strike.anyNode());
        done++;
      } catch (IOException e) {
        // A replica timed out: the next attempt may succeed.
      }
      Waits.pause(BETWEEN_SNAPSHOTS);
    }
    return done + " of all replicas";
  }
}
