package io.raftwood.redis.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryBlocking;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.slot.DatabaseKey;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which writes remove a node's receipts. */
class NodeReceiptsTest {
  private static final DatabaseKey KEY = new DatabaseKey(0, Bytes.utf8("q"));

  private final InMemoryBlocking cluster = new InMemoryBlocking(true);
  private long nanos;
  private final NodeReceipts receipts =
      new NodeReceipts(cluster.host("n2"), new ReceiptOwner("n2", 7), Runnable::run, () -> nanos);

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10, 40})
  void onlyTheLastReceiptsOfABusyNodeNeedAWrite(int millisPerJob) {
    for (int job = 1; job <= 200; job++) {
      long serial = receipts.begin(List.of(KEY));
      receipts.toCarry(KEY).ifPresent(receipts::settled);
      receipts.delivered(serial, job);
      nanos += TimeUnit.MILLISECONDS.toNanos(millisPerJob);
      receipts.settleOverdue();
    }
    assertSettledByOneWrite();
  }

  @Test
  void whatAFailedTakeHasCarriedIsSentAgain() {
    receipts.delivered(receipts.begin(List.of(KEY)), 1);
    assertThat(receipts.toCarry(KEY)).isPresent();
    assertSettledByOneWrite();
  }

  @Test
  void aTakeStaysSmallEnoughToKeepItsOrder() {
    for (int job = 1; job < 2000; job++) {
      receipts.delivered(receipts.begin(List.of(KEY)), job);
    }
    assertThat(receipts.toCarry(KEY).isPresent()).isFalse();
    assertSettledByOneWrite();
  }

  private void assertSettledByOneWrite() {
    nanos += NodeReceipts.OVERDUE.toNanos();
    receipts.settleOverdue();
    assertThat(cluster.sent(InternalCommand.SETTLE)).isOne();
    assertThat(receipts.isSettled()).isTrue();
  }
}
