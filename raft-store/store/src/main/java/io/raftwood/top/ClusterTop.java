package io.raftwood.top;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The requests of all nodes. Thread-safe; no method blocks. */
public interface ClusterTop {
  /**
   * The sum over the nodes that have replied.
   *
   * @param missing the other nodes, each with the reason
   */
  record Report(CostTable costs, Map<String, String> missing) {}

  /** Where this node counts its own requests. */
  RequestSampler sampler();

  /** Asks every node for its last {@code seconds}. */
  CompletableFuture<Report> collect(int seconds);
}
