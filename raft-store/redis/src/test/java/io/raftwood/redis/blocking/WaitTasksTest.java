package io.raftwood.redis.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class WaitTasksTest {
  private final Queue<Runnable> own = new ArrayDeque<>();
  private final Queue<Runnable> borrowed = new ArrayDeque<>();
  private final List<Integer> done = new ArrayList<>();
  private boolean areShort = true;
  private final WaitTasks tasks = new WaitTasks(own::add, () -> areShort);

  @Test
  void aBorrowedThreadAlsoRunsWhatFollowsFromItsTasks() {
    tasks.executeOn(borrowed::add, () -> tasks.execute(() -> done.add(2)));
    tasks.executeOn(borrowed::add, () -> done.add(1));
    borrowed.remove().run();
    assertThat(done).containsExactly(1, 2);
    assertThat(own).isEmpty();
  }

  @Test
  void aThreadThatIsBusyOrHasStoppedHoldsUpNothing() {
    tasks.executeOn(borrowed::add, () -> done.add(1));
    tasks.executeOn(
        task -> {
          throw new RejectedExecutionException();
        },
        () -> done.add(2));
    own.remove().run();
    assertThat(done).containsExactly(1, 2);
  }

  @Test
  void aBorrowedThreadRunsNeitherManyTasksNorLongOnes() {
    for (int i = 0; i <= WaitTasks.RUN_MAX; i++) {
      tasks.executeOn(borrowed::add, () -> done.add(0));
    }
    borrowed.remove().run();
    areShort = false;
    borrowed.remove().run();
    assertThat(done).hasSize(WaitTasks.RUN_MAX);
    own.remove().run();
    assertThat(done).hasSize(WaitTasks.RUN_MAX + 1);
  }
}
