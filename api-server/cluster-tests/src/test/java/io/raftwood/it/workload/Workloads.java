package io.raftwood.it.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.RunningClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Workloads that run together, so that one cluster and one schedule of faults serve them all. They
 * are started, stopped and verified in their order.
 */
public final class Workloads implements AutoCloseable {
  private static final Duration PROGRESS_LIMIT = Duration.ofMinutes(8);

  private final Cluster cluster;
  private final List<Workload> workloads;
  private final List<Progress> fixed;
  private final List<RunningClients> clients = new ArrayList<>();

  public Workloads(Cluster cluster, Workload... workloads) {
    this.cluster = cluster;
    this.workloads = List.of(workloads);
    this.fixed = this.workloads.stream().flatMap(one -> one.progress().stream()).toList();
  }

  public void start() throws Exception {
    start(1);
  }

  /** Starts the workloads, and lets them do this part of their fixed amounts of work. */
  public void start(double part) throws Exception {
    fixed.forEach(progress -> progress.allow(part));
    for (Workload workload : workloads) {
      clients.add(workload.start());
    }
  }

  /**
   * Waits for the work that is allowed, allows more, and returns while that is under way: so what
   * the caller does next falls within the load, however small that is.
   */
  public void continueTo(double part) {
    awaitIdle();
    int before = done();
    fixed.forEach(progress -> progress.allow(part));
    await("more work", () -> done() > before);
    assertThat(fixed).as("loads under way").noneMatch(Progress::idle);
  }

  /** Starts the workloads, and injects {@code fault} after 20 and after 60 % of their work. */
  void startAndInjectTwice(FaultSchedule faults, FaultSchedule.Fault fault) throws Exception {
    start(0.2);
    for (double part : new double[] {0.6, 1}) {
      awaitIdle();
      int node = faults.target(fault);
      continueTo(part);
      faults.inject(fault, node);
    }
  }

  private void awaitIdle() {
    await("the allowed work", () -> fixed.stream().allMatch(Progress::idle));
  }

  private int done() {
    return fixed.stream().mapToInt(Progress::done).sum();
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

  public void stopAndVerify() throws Exception {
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
