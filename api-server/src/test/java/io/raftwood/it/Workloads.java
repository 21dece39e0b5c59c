package io.raftwood.it;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.DoubleStream;

/**
 * Workloads that run together, so that one cluster and one schedule of faults serve them all. They
 * are started, stopped and verified in their order.
 */
final class Workloads implements AutoCloseable {
  private static final Duration PROGRESS_LIMIT = Duration.ofMinutes(8);

  private final Cluster cluster;
  private final List<Workload> workloads;
  private final List<RunningClients> clients = new ArrayList<>();

  Workloads(Cluster cluster, Workload... workloads) {
    this.cluster = cluster;
    this.workloads = List.of(workloads);
  }

  void start() throws Exception {
    for (Workload workload : workloads) {
      clients.add(workload.start());
    }
  }

  /** Waits until one of them has done this part of its work. */
  void awaitProgress(double part) {
    await(part + " of the work", () -> progress().anyMatch(done -> done >= part));
  }

  private DoubleStream progress() {
    return workloads.stream().mapToDouble(Workload::progress);
  }

  private void await(String what, BooleanSupplier done) {
    Await.until(
        what + " is done",
        PROGRESS_LIMIT,
        () -> {
          for (RunningClients some : clients) {
            some.rethrowFailure();
          }
          return done.getAsBoolean();
        },
        cluster::logs);
  }

  void stopAndVerify() throws Exception {
    for (int i = 0; i < workloads.size(); i++) {
      clients.get(i).stop(workloads.get(i).limit());
    }
    for (Workload workload : workloads) {
      workload.verify();
    }
  }

  @Override
  public void close() {
    clients.forEach(RunningClients::close);
  }
}
