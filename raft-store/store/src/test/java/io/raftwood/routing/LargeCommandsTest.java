package io.raftwood.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.OverloadedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LargeCommandsTest {
  private static final int LONGEST = 32 << 20;
  private static final int SMALL = LargeCommands.LARGE_BYTES - 1;

  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
  private final LargeCommands commands = new LargeCommands(timer);
  private final List<CompletableFuture<String>> sent = new ArrayList<>();

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  @Test
  void theLongestLeaveOneAfterAnotherInTheOrderOfTheCalls() {
    CompletableFuture<String> first = send(LONGEST, Duration.ofMinutes(10));
    CompletableFuture<String> second = send(LONGEST, Duration.ofMinutes(10));
    send(SMALL, Duration.ofMinutes(10));
    assertThat(sent).as("the first, and the small one").hasSize(2);
    sent.get(0).complete("a");
    assertThat(first).isCompletedWithValue("a");
    assertThat(sent).hasSize(3);
    sent.get(2).complete("b");
    assertThat(second).isCompletedWithValue("b");
  }

  @Test
  void severalLeaveTogetherWhileTheirBytesAreFew() {
    for (int i = 0; i < 9; i++) {
      send(LONGEST / 8, Duration.ofMinutes(10));
    }
    assertThat(sent).hasSize(8);
    sent.get(5).completeExceptionally(new OverloadedException("the leader's queue is full"));
    assertThat(sent).as("a failure makes room, too").hasSize(9);
  }

  @Test
  void whoseTimeIsOverIsRefusedAndNeverSent() {
    send(LONGEST, Duration.ofMinutes(10));
    CompletableFuture<String> late = send(LONGEST, Duration.ofMillis(1));
    assertThat(catchThrowable(late::join)).hasCauseInstanceOf(OverloadedException.class);
    sent.get(0).complete("a");
    assertThat(sent).hasSize(1);
  }

  @Test
  void halfOfItsTimeIsKeptForCarryingItOut() {
    send(LONGEST, Duration.ofMinutes(10));
    send(LONGEST, Duration.ofMinutes(10));
    Delayed refusal = (Delayed) timer.getQueue().element();
    assertThat(refusal.getDelay(TimeUnit.SECONDS)).isLessThanOrEqualTo(300);
  }

  private CompletableFuture<String> send(int bytes, Duration patience) {
    RequestOptions options =
        new RequestOptions(
            ReadConsistency.LEASE,
            false,
            Deadline.after(patience),
            Optional.empty(),
            Runnable::run);
    return commands.send(
        bytes,
        options,
        () -> {
          sent.add(new CompletableFuture<>());
          return sent.getLast();
        });
  }
}
