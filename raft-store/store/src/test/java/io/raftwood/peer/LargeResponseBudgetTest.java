package io.raftwood.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LargeResponseBudgetTest {
  private static final int LONGEST = (32 << 20) + 100;
  private static final Duration PATIENCE = Duration.ofHours(1);

  private final LargeResponseBudget replies = new LargeResponseBudget();

  @Test
  void twoOfTheLongestValuesHaveRoomAndShortAnswersAlwaysHave() {
    assertThat(replies.take(LONGEST)).isTrue();
    assertThat(replies.take(LONGEST)).isTrue();
    assertThat(replies.take(LONGEST)).isFalse();
    assertThat(replies.take(LargeResponseBudget.LONG_BYTES - 1)).isTrue();
    replies.left(LargeResponseBudget.LONG_BYTES - 1);
    assertThat(replies.take(LONGEST)).isFalse();
    replies.left(LONGEST);
    assertThat(replies.take(LONGEST)).isTrue();
  }

  @Test
  void whatIsLongerThanAllMayBeIsLetInAlone() {
    assertThat(replies.take(Integer.MAX_VALUE)).isTrue();
    assertThat(replies.take(LargeResponseBudget.LONG_BYTES)).isFalse();
    replies.left(Integer.MAX_VALUE);
    assertThat(replies.take(LargeResponseBudget.LONG_BYTES)).isTrue();
    assertThat(replies.take(Integer.MAX_VALUE)).isFalse();
  }

  @Test
  void thoseWhoWaitHaveTheirTurnsInOrder() {
    replies.take(LargeResponseBudget.BYTES_MAX);
    CompletableFuture<Boolean> first = replies.await(LONGEST, PATIENCE);
    CompletableFuture<Boolean> second = replies.await(LargeResponseBudget.LONG_BYTES, PATIENCE);
    assertThat(first).isNotDone();
    replies.left(LargeResponseBudget.BYTES_MAX);
    assertThat(first).isCompletedWithValue(true);
    assertThat(second).as("the first has yet to read").isNotDone();
    assertThat(replies.take(LargeResponseBudget.LONG_BYTES)).as("nobody overtakes").isFalse();
    replies.replied(LONGEST, Bytes.EMPTY);
    assertThat(second).isCompletedWithValue(true);
    replies.replied(LargeResponseBudget.LONG_BYTES, Bytes.EMPTY);
    assertThat(replies.take(Integer.MAX_VALUE)).as("both were short now").isTrue();
  }

  @Test
  void whoHasWaitedLongEnoughHoldsUpNobody() {
    replies.take(LONGEST);
    CompletableFuture<Boolean> hasty =
        replies.await(LargeResponseBudget.BYTES_MAX, Duration.ofMillis(1));
    CompletableFuture<Boolean> behind = replies.await(LONGEST, PATIENCE);
    assertThat(hasty.join()).isFalse();
    assertThat(behind.join()).isTrue();
  }

  @Test
  void whoComesWhenTooManyWaitIsRefusedAtOnce() {
    replies.take(LargeResponseBudget.BYTES_MAX);
    for (int i = 0; i < LargeResponseBudget.WAITING_MAX; i++) {
      assertThat(replies.await(LONGEST, PATIENCE)).isNotDone();
    }
    assertThat(replies.await(LONGEST, PATIENCE)).isCompletedWithValue(false);
  }

  @Test
  void whatMustBeSentTakesRoomFromTheOthers() {
    replies.take(LONGEST);
    replies.insist(Bytes.wrap(new byte[1 << 20]));
    assertThat(replies.take(LONGEST)).isFalse();
    replies.left(1 << 20);
    assertThat(replies.take(LONGEST)).isTrue();
  }
}
