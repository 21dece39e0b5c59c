package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.machine.CallFaults.Call;
import io.raftwood.bench.torture.machine.CallFaults.Effect;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Disk faults. Each method returns a description of its target. */
final class DiskFaults {
  private static final int SYNC_MIN_MILLIS = 20;
  private static final int SYNC_MAX_MILLIS = 1000;

  private DiskFaults() {}

  /** The power of {@code nodes} fails at once, and comes back. */
  static String cutPower(FaultContext strike, List<Integer> nodes) throws IOException {
    strike.cluster().disks().cutPower(nodes);
    for (int node : nodes) {
      strike.cluster().processes().launch(node);
    }
    return strike.names(nodes);
  }

  /** Fails a node's disk, and restores it before the node restarts. */
  static String failDisk(FaultContext strike, int node) throws IOException {
    String end = strike.cluster().disks().fail(node);
    strike.cluster().processes().launch(node);
    return strike.cluster().name(node) + ", " + end;
  }

  /** Fills a node's disk, and restarts the node if it exits. */
  static String fillDisk(FaultContext strike, int node) throws IOException {
    String end = strike.cluster().disks().fill(node, strike.length());
    strike.cluster().processes().launch(node);
    return strike.cluster().name(node) + ", " + end;
  }

  /** Fails a node's syncs but not its writes, until the node restarts. */
  static String failSyncs(FaultContext strike, int node) throws IOException {
    String end = strike.cluster().disks().failSyncs(node);
    strike.cluster().processes().launch(node);
    return strike.cluster().name(node) + ", " + end;
  }

  /** A node's syncs take longer. */
  static String slowSyncs(FaultContext strike, int node) throws IOException {
    int millis = SYNC_MIN_MILLIS + strike.random().nextInt(SYNC_MAX_MILLIS - SYNC_MIN_MILLIS + 1);
    Effect delay = Effect.delay(Duration.ofMillis(millis));
    strike.cluster().calls().hinder(List.of(node), Call.SYNC, delay, strike::last);
    return strike.cluster().name(node) + " by " + millis + " ms";
  }
}
