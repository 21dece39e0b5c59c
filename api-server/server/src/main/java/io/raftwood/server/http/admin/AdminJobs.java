package io.raftwood.server.http.admin;

import io.raftwood.admin.JobProgress;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.response.JobResponse;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The background jobs of one admin operation whose duration grows with the data. A request with the
 * parameter {@code job} starts a job of that name or polls it, and gets the result or, after a
 * moment, with the progress. The client names the job, so that it can repeat any request.
 * Thread-safe.
 */
final class AdminJobs {
  static final int RUNNING_MAX = 4;

  /** A job that is not polled for this long is cancelled, and its result forgotten. */
  static final Duration IDLE_MAX = Duration.ofMinutes(1);

  private static final int KEPT_MAX = 64;

  /** Below the default of {@code log.slow-requests}. */
  private static final Duration POLL_WAIT = Duration.ofMillis(500);

  private static final long TIMEOUT_SECONDS = 30;
  private static final long TIMEOUT_SECONDS_MAX = 86_400;

  private final LongSupplier nanoClock;

  /** Ordered by last poll, oldest first. */
  private final Map<String, Job> jobs = new LinkedHashMap<>(KEPT_MAX, 1, true);

  static final class Job {
    private final JobProgress progress;
    private final CompletableFuture<Reply> result;
    private long polledNanos;

    private Job(JobProgress progress, CompletableFuture<Reply> result) {
      this.progress = progress;
      this.result = result;
    }
  }

  AdminJobs(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Responds to {@code call}. Without {@code job} the work has to end within the request.
   *
   * @param subject what the other parameters select: jobs of different subjects are different
   */
  void serve(
      ApiExchange call, String subject, Function<JobProgress, CompletableFuture<Reply>> work) {
    Optional<String> name = AdminParameters.optional(call, "job");
    if (name.isEmpty()) {
      call.respondWhen(work.apply(JobProgress.until(call.deadline())), reply -> reply);
      return;
    }
    if (!name.get().matches("[A-Za-z0-9_.-]{1,64}")) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "job");
    }
    long seconds =
        AdminParameters.optional(call, "timeout").isPresent()
            ? AdminParameters.number(call, "timeout", TIMEOUT_SECONDS_MAX)
            : TIMEOUT_SECONDS;
    Job job = startOrFind(name.get() + " " + subject, Duration.ofSeconds(seconds), work);
    long wait = Math.min(POLL_WAIT.toNanos(), call.deadline().remainingNanos() / 2);
    call.respondWhen(
        job.result
            .thenApply(Optional::of)
            .completeOnTimeout(Optional.empty(), wait, TimeUnit.NANOSECONDS),
        result ->
            result.orElseGet(
                () -> AdminHandler.json(new JobResponse(name.get(), job.progress.pending()))));
  }

  /**
   * The job under {@code key}, which is started if there is none.
   *
   * @throws RequestRefusedException if too many run
   */
  synchronized Job startOrFind(
      String key, Duration timeout, Function<JobProgress, CompletableFuture<Reply>> work) {
    expire();
    Job job = jobs.get(key);
    if (job == null) {
      makeSpace();
      JobProgress progress = JobProgress.whileAdvancing(timeout);
      job = new Job(progress, work.apply(progress));
      jobs.put(key, job);
      // After a failure, the work on other groups is of no use.
      var unused = job.result.whenComplete((reply, failure) -> progress.cancel());
      expireLater(job);
    }
    job.polledNanos = nanoClock.getAsLong();
    return job;
  }

  private void makeSpace() {
    if (jobs.values().stream().filter(job -> !job.result.isDone()).count() >= RUNNING_MAX) {
      throw new RequestRefusedException(Outcome.OVERLOADED, "");
    }
    if (jobs.size() >= KEPT_MAX) {
      jobs.values().stream()
          .filter(job -> job.result.isDone())
          .findFirst()
          .ifPresent(jobs.values()::remove);
    }
  }

  private void expireLater(Job job) {
    CompletableFuture.delayedExecutor(IDLE_MAX.toMillis() / 4, TimeUnit.MILLISECONDS)
        .execute(() -> {
          expire();
          if (!job.progress.isCancelled()) {
            expireLater(job);
          }
        });
  }

  private synchronized void expire() {
    long now = nanoClock.getAsLong();
    for (Iterator<Job> all = jobs.values().iterator(); all.hasNext(); ) {
      Job job = all.next();
      if (now - job.polledNanos > IDLE_MAX.toNanos()) {
        job.progress.cancel();
        all.remove();
      }
    }
  }
}
