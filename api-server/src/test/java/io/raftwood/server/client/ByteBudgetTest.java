package io.raftwood.server.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ByteBudgetTest {
  @Test
  void admitsUpToTheLimitAndAgainWhatWasReleased() {
    ByteBudget budget = new ByteBudget(10);
    assertThat(budget.tryAcquire(7)).isTrue();
    assertThat(budget.tryAcquire(4)).isFalse();
    assertThat(budget.tryAcquire(3)).isTrue();
    assertThat(budget.tryAcquire(1)).isFalse();
    budget.release(7);
    assertThat(budget.used()).isEqualTo(3);
    assertThat(budget.tryAcquire(7)).isTrue();
    assertThatThrownBy(() -> budget.release(11)).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void whatIsLongerThanTheLimitHasToBeTheOnlyOne() {
    ByteBudget budget = new ByteBudget(10);
    assertThat(budget.hasCapacity(20)).isTrue();
    assertThat(budget.tryAcquireLarge(20)).isTrue();
    assertThat(budget.hasCapacity(1)).isFalse();
    assertThat(budget.tryAcquireLarge(1)).isFalse();
    budget.release(20);
    budget.acquire(1);
    assertThat(budget.tryAcquireLarge(20)).isFalse();
    assertThat(budget.tryAcquireLarge(9)).isTrue();
    budget.acquire(5);
    assertThat(budget.used()).isEqualTo(15);
  }

  @Test
  void shortRequestsHaveAnEighthMore() {
    ByteBudget budget = new ByteBudget(800_000);
    assertThat(budget.tryAcquire(800_000, 800_000)).isTrue();
    assertThat(budget.tryAcquire(1, 65_537)).isFalse();
    assertThat(budget.tryAcquire(65_536, 65_536)).isTrue();
    assertThat(budget.tryAcquire(34_464, 34_464)).isTrue();
    assertThat(budget.tryAcquire(1, 1)).isFalse();
  }

  @Test
  void partsAndReservationsShareOneAccount() {
    ByteBudget account = new ByteBudget(1_200_000);
    ByteBudget requests = account.part(800_000);
    ByteBudget replies = account.part(800_000);
    Reservation work = new Reservation(requests);
    assertThat(replies.tryAcquire(700_000)).isTrue();
    assertThat(work.tryAdd(400_000)).isTrue();
    assertThat(requests.tryAcquire(200_000, 200_000)).isFalse();
    assertThat(requests.used()).isZero();
    assertThat(work.tryAdd(200_000)).isFalse();
    assertThat(requests.tryAcquire(100_000, 100_000)).isTrue();
    assertThat(replies.hasCapacity(1)).isFalse();
    assertThat(requests.tryAcquire(60_000, 60_000)).as("a short one").isTrue();
    assertThat(replies.isOverdrawn()).isFalse();
    replies.acquire(100_000);
    assertThat(replies.isOverdrawn()).isTrue();
    replies.release(800_000);
    requests.release(160_000);
    work.close();
    assertThat(work.tryAdd(400_000)).isFalse();
    assertThat(account.used()).isZero();
  }

  @Test
  void neverExceedsTheLimitUnderContention() throws InterruptedException {
    ByteBudget budget = new ByteBudget(100);
    AtomicLong excess = new AtomicLong();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      int bytes = 20 + i * 15;
      threads.add(
          new Thread(
              () -> {
                for (int round = 0; round < 20_000; round++) {
                  if (budget.tryAcquire(bytes)) {
                    excess.accumulateAndGet(budget.used() - 100, Math::max);
                    budget.release(bytes);
                  }
                }
              }));
    }
    threads.forEach(Thread::start);
    for (Thread thread : threads) {
      thread.join();
    }
    assertThat(excess.get()).isZero();
    assertThat(budget.used()).isZero();
  }
}
