package io.raftwood.server.http;

import io.raftwood.top.ClusterTop;
import io.raftwood.top.CostTable;
import io.raftwood.top.RequestSampler;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** The requests of one node, with those of the second that has begun. */
record FakeTop(RequestSampler sampler, AtomicLong aheadNanos) implements ClusterTop {
  FakeTop() {
    this(new RequestSampler(System.nanoTime()), new AtomicLong());
  }

  @Override
  public CompletableFuture<Report> collect(int seconds) {
    CostTable costs = new CostTable();
    costs.addNode(
        "n1", sampler.last(seconds, System.nanoTime() + aheadNanos.addAndGet(1_000_000_000)));
    return CompletableFuture.completedFuture(new Report(costs, Map.of()));
  }
}
