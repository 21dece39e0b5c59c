package io.raftwood.server.http.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.admin.JobProgress;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AdminJobsTest {
  private final AtomicLong nanos = new AtomicLong();
  private final AdminJobs jobs = new AdminJobs(nanos::get);
  private final List<JobProgress> started = new ArrayList<>();

  @Test
  void aJobLivesAsLongAsItIsPolled() {
    AdminJobs.Job job = poll("a");
    for (int i = 0; i < 3; i++) {
      nanos.addAndGet(AdminJobs.IDLE_MAX.toNanos());
      assertThat(poll("a")).isSameAs(job);
    }
    assertThat(started).singleElement().matches(progress -> !progress.isCancelled());
    nanos.addAndGet(AdminJobs.IDLE_MAX.toNanos() + 1);
    assertThat(poll("a")).isNotSameAs(job);
    assertThat(started).extracting(JobProgress::isCancelled).containsExactly(true, false);
  }

  @Test
  void onlyAFewRunAtOnceAndFinishedOnesDoNotDisplaceThem() {
    AdminJobs.Job first = poll("0");
    for (int i = 0; i < 200; i++) {
      jobs.startOrFind(
          "done" + i,
          Duration.ZERO,
          progress -> CompletableFuture.completedFuture(Reply.of(Outcome.OK)));
    }
    for (int i = 1; i < AdminJobs.RUNNING_MAX; i++) {
      poll(Integer.toString(i));
    }
    assertThatThrownBy(() -> poll("more")).isInstanceOf(RequestRefusedException.class);
    assertThat(poll("0")).isSameAs(first);
  }

  private AdminJobs.Job poll(String name) {
    return jobs.startOrFind(
        name,
        Duration.ZERO,
        progress -> {
          started.add(progress);
          return new CompletableFuture<>();
        });
  }
}
