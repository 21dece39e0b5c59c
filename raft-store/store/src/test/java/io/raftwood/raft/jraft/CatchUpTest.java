package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.raft.PeerId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A learner that is to vote, by a clock of the test's own. */
class CatchUpTest {
  private static final PeerId LEARNER = new PeerId("10.0.0.2", 9082, 0);

  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private final Leader leader = new Leader();
  private long nanos;
  private final CatchUp catchUp =
      new CatchUp("data-0", leader, Duration.ofSeconds(2), () -> nanos, waiting::add);

  private static final class Leader implements CatchUp.Leader {
    boolean leads = true;
    long last = 50;
    long learned;

    @Override
    public boolean leads() {
      return leads;
    }

    @Override
    public long lastIndex() {
      return last;
    }

    @Override
    public boolean has(PeerId learner, long index) {
      return learned >= index;
    }
  }

  private void after(int seconds) {
    nanos += Duration.ofSeconds(seconds).toNanos();
    Runnable next = waiting.poll();
    if (next != null) {
      next.run();
    }
  }

  @Test
  void whoHasAllIsAwaitedNoLonger() {
    leader.learned = 50;
    CompletableFuture<Void> done = catchUp.of(LEARNER);
    after(0);
    assertThat(done).isCompleted();
  }

  @Test
  void whoNeededLongForTheLogGetsWhatCameMeanwhileFirst() {
    CompletableFuture<Void> done = catchUp.of(LEARNER);
    after(1);
    assertThat(done).as("50 entries, however few they are").isNotDone();
    leader.last = 80;
    leader.learned = 50;
    after(5);
    assertThat(done).as("its round took 6 s").isNotDone();
    after(1);
    assertThat(done).isNotDone();
    leader.last = 81;
    leader.learned = 80;
    after(1);
    assertThat(done).as("a round of 2 s; the last entry is no burden").isCompleted();
  }

  @Test
  void whoDoesNotCatchUpStaysALearner() {
    CompletableFuture<Void> done = catchUp.of(LEARNER);
    after(20);
    assertThat(done).isNotDone();
    after(1);
    assertThatThrownBy(done::join).hasMessageContaining("has not caught up yet");
  }

  @Test
  void anotherLeaderMustDecideAnew() {
    CompletableFuture<Void> done = catchUp.of(LEARNER);
    leader.leads = false;
    after(1);
    assertThatThrownBy(done::join).hasMessageContaining("no longer the leader");
  }
}
