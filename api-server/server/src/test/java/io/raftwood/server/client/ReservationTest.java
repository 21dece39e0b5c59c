package io.raftwood.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.memory.ByteBudget;
import org.junit.jupiter.api.Test;

class ReservationTest {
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
}
