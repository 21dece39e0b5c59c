package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Await;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.TestFaultSwitch;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UnappliedEntriesTest {
  private static final String LARGE = "x".repeat(LogFixture.MEMORY_BYTES / 2);

  private final LogFixture log = new LogFixture();

  @AfterEach
  void close() throws InterruptedException {
    log.close();
  }

  @Test
  void jraftRefusesMoreWhileNothingIsApplied() {
    log.append(1, 1, "a" + LARGE, "b" + LARGE, "c" + LARGE).join();
    assertThat(log.plain.hasAvailableCapacityToAppendEntries(1)).isFalse();
    TestFaultSwitch.with(
        TestFault.UNAPPLIED_LOG_BOUNDED,
        () -> assertThat(log.mended.hasAvailableCapacityToAppendEntries(1)).isFalse());
  }

  @Test
  void whatIsWrittenMakesRoomAndIsReadAgain() {
    log.append(1, 1, "a" + LARGE, "b" + LARGE, "c" + LARGE).join();
    awaitSpace();
    log.append(4, 1, "d" + LARGE, "e" + LARGE, "f" + LARGE).join();
    awaitSpace();
    for (int i = 0; i < 6; i++) {
      assertThat(LogFixture.text(log.mended.getEntry(i + 1))).isEqualTo((char) ('a' + i) + LARGE);
    }
    assertThat(log.errors).isEmpty();
  }

  @Test
  void whatHasTakenThePlaceOfAWrittenEntryStaysInMemoryUntilItIsWritten() {
    log.append(1, 1, "a" + LARGE, "b" + LARGE, "c" + LARGE).join();
    log.awaitWritten(3);
    CountDownLatch slow = new CountDownLatch(1);
    log.beforeCut = () -> await(slow);
    var replaced = log.append(2, 2, "B" + LARGE, "C" + LARGE);
    assertThat(log.mended.hasAvailableCapacityToAppendEntries(1)).isFalse();
    assertThat(LogFixture.text(log.mended.getEntry(3))).isEqualTo("C" + LARGE);
    slow.countDown();
    replaced.join();
    awaitSpace();
    assertThat(LogFixture.text(log.mended.getEntry(3))).isEqualTo("C" + LARGE);
  }

  private void awaitSpace() {
    Await.until(
        Duration.ofSeconds(10),
        () -> "no room",
        () -> log.mended.hasAvailableCapacityToAppendEntries(1));
  }

  private static void await(CountDownLatch latch) {
    while (latch.getCount() > 0) {
      LockSupport.parkNanos(1_000_000);
    }
  }
}
