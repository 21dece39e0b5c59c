package io.raftwood.server.samples;

import io.raftwood.admin.NodeSample;
import io.raftwood.admin.NodeSample.Election;
import io.raftwood.admin.NodeSample.Gauges;
import io.raftwood.admin.NodeSample.Traffic;
import java.util.List;

/** Samples for tests. */
public final class Samples {
  /** 100 HTTP and 200 Redis requests a second; 90 % take 0.25 to 1 ms, the rest 25 to 100 ms. */
  public static final Traffic TRAFFIC =
      new Traffic(5_000, 500, 1_000, 5, 10, List.of(0L, 1_350L, 0L, 0L, 0L, 0L, 150L, 0L, 0L, 0L));

  private Samples() {}

  /** Of a node that leads nothing. */
  public static NodeSample follower(String node, long second) {
    return new NodeSample(node, second, TRAFFIC, new Gauges(3, 900, 0, 0, 1, 2, 0), List.of());
  }

  /** Of a node that leads all slots, and has won an election during the step. */
  public static NodeSample elected(String node, long second, long term) {
    Gauges gauges = new Gauges(0, 1_000, 42, 1_024, 1, 2, 1_900_000_000);
    return new NodeSample(
        node, second, TRAFFIC, gauges, List.of(new Election(second - 1, "data-0", term)));
  }
}
