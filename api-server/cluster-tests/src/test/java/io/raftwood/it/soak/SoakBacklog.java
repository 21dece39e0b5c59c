package io.raftwood.it.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** A list of jobs that is flushed, and that workers drain while an import brings it back. */
final class SoakBacklog implements Closeable {
  private static final String KEY = "mail";
  private static final int WORKERS = 2;
  private static final int JOB_BYTES = 1000;

  /** Enough for many batches of an import. */
  private static final int JOBS = 3000;

  private final SoakCluster cluster;
  private final ExecutorService threads = Executors.newFixedThreadPool(WORKERS);
  private final List<Future<List<String>>> workers = new ArrayList<>();
  private volatile boolean imported;

  SoakBacklog(SoakCluster cluster) {
    this.cluster = cluster;
  }

  void fill(SoakClient client) throws IOException {
    client.pipeline(
        0, JOBS, job -> RespClient.request("RPUSH", KEY, SoakClient.value(job, JOB_BYTES)));
  }

  void startWorkers() {
    IntStream.range(0, WORKERS).forEach(node -> workers.add(threads.submit(() -> work(node))));
  }

  private List<String> work(int node) throws IOException {
    List<String> jobs = new ArrayList<>();
    try (SoakClient client = new SoakClient(cluster, SoakPlan.FLUSHED_DATABASE, node)) {
      for (boolean done = false; !done; ) {
        boolean last = imported;
        List<String> lines =
            client.ask("BLMPOP", "1", "1", KEY, "LEFT", "COUNT", "20").lines().toList();
        lines.stream().filter(line -> line.contains(".")).forEach(jobs::add);
        done = last && lines.size() == 1;
      }
    }
    return jobs;
  }

  /** Once the import has ended: each job must have reached one worker. */
  String verify() throws IOException, InterruptedException {
    imported = true;
    List<String> jobs = new ArrayList<>();
    try {
      for (Future<List<String>> worker : workers) {
        jobs.addAll(worker.get());
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException fault) {
        throw new IOException(fault.getMessage(), e);
      }
      throw new AssertionError(e);
    }
    Set<String> missing = new HashSet<>();
    IntStream.range(0, JOBS).forEach(job -> missing.add(SoakClient.value(job, JOB_BYTES)));
    jobs.forEach(missing::remove);
    assertThat(List.of(jobs.size(), missing.size()))
        .as("jobs taken, and missing")
        .containsExactly(JOBS, 0);
    return "workers took each of " + JOBS + " jobs once";
  }

  /** No worker may be left for the next attempt's list. */
  @Override
  public void close() {
    imported = true;
    threads.shutdown();
    Await.until("the workers have ended", Cluster.READY_LIMIT, threads::isTerminated);
  }
}
