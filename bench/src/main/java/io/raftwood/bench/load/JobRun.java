package io.raftwood.bench.load;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bench.process.ProcessUsage;
import io.raftwood.bench.wire.ResponseFramer;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends batches of jobs through a {@link JobLoad} until a plan's time is over. Each batch is
 * finished, so the CPU time is that of whole jobs. A job's latency runs from its submission until a
 * worker has reported it as done.
 */
public final class JobRun {
  private static final int BATCH = 500;

  /** A batch that takes longer has lost a job. */
  private static final Duration BATCH_TIME_MAX = Duration.ofMinutes(2);

  private final JobLoad queue;
  private final LoadPlan plan;
  private final ServerProcesses servers;
  private final List<JobClient> clients = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CompletionService<Void> tasks = new ExecutorCompletionService<>(threads);
  private long loneJobNanos;

  /** A client's part in one job. */
  private interface Step {
    void run(JobClient client) throws IOException;
  }

  /** Takes the endpoints, the size of values, the warm-up and the duration from {@code plan}. */
  public JobRun(JobLoad queue, LoadPlan plan, ServerProcesses servers) {
    this.queue = queue;
    this.plan = plan;
    this.servers = servers;
  }

  /**
   * Runs; once.
   *
   * @throws IOException if a command failed, or a job never reached a worker
   */
  public LoadReport run() throws IOException, InterruptedException {
    List<Socket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i < queue.connections(); i++) {
        sockets.add(new Socket(plan.endpoint(i).getAddress(), plan.endpoint(i).getPort()));
        clients.add(new JobClient(queue, new RespClient(sockets.get(i)), "client-" + i));
        clients.get(i).prepare();
      }
      batches(plan.timing().warmUp());
      Optional<List<ProcessUsage>> before = servers.usage();
      long start = System.nanoTime();
      LoadStatistics statistics = batches(plan.timing().duration());
      double seconds = (System.nanoTime() - start) / 1e9;
      return new LoadReport(
          plan, seconds, statistics, LoadRun.difference(before, servers.usage()), Optional.empty());
    } finally {
      threads.shutdown();
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  private LoadStatistics batches(Duration time) throws IOException, InterruptedException {
    LoadStatistics statistics = new LoadStatistics();
    String payload = "x".repeat(plan.workload().shape().valueBytes());
    Step submit = client -> client.submit(System.nanoTime() + ":" + payload);
    long start = System.nanoTime();
    Step work = client -> work(client, statistics, start);
    for (long now = start; now - start < time.toNanos(); now = System.nanoTime()) {
      if (queue == JobLoad.LONE) {
        loneJob(submit, work);
      } else {
        batch(submit, work);
      }
    }
    return statistics;
  }

  private void batch(Step submit, Step work) throws IOException, InterruptedException {
    int awaitedFirst = queue == JobLoad.BACKLOG ? queue.producers : 0;
    share(clients.subList(0, queue.producers), BATCH, submit);
    await(awaitedFirst);
    share(clients.subList(queue.producers, clients.size()), BATCH, work);
    await(clients.size() - awaitedFirst);
  }

  /**
   * No reply says that a pop has begun to wait, and asking would cost the servers CPU. So the push
   * leaves it twice the time of the previous job, which grows with the distance between the nodes.
   */
  private void loneJob(Step submit, Step work) throws IOException, InterruptedException {
    share(clients.subList(1, 2), 1, work);
    LockSupport.parkNanos(2 * loneJobNanos);
    long start = System.nanoTime();
    submit.run(clients.get(0));
    await(1);
    loneJobNanos = System.nanoTime() - start;
  }

  private static void work(JobClient client, LoadStatistics statistics, long start)
      throws IOException {
    Optional<String> job = Optional.empty();
    while (job.isEmpty()) {
      job = client.work();
    }
    long submitted = Long.parseLong(job.get(), 0, job.get().indexOf(':'), 10);
    long now = System.nanoTime();
    synchronized (statistics) {
      statistics.respond(ResponseFramer.OK, now - submitted, now - start);
    }
  }

  /** Starts a task for each of {@code some}; together they run {@code step} once for each job. */
  private void share(List<JobClient> some, int jobs, Step step) {
    AtomicInteger left = new AtomicInteger(jobs);
    for (JobClient client : some) {
      var unused =
          tasks.submit(() -> {
            while (left.getAndDecrement() > 0) {
              step.run(client);
            }
            return null;
          });
    }
  }

  private void await(int count) throws IOException, InterruptedException {
    for (int i = 0; i < count; i++) {
      Future<Void> task = tasks.poll(BATCH_TIME_MAX.toSeconds(), TimeUnit.SECONDS);
      if (task == null) {
        throw new IOException("a job was not done within " + BATCH_TIME_MAX.toSeconds() + " s");
      }
      try {
        task.get();
      } catch (ExecutionException e) {
        throw new IOException(e.getCause().getMessage(), e);
      }
    }
  }
}
