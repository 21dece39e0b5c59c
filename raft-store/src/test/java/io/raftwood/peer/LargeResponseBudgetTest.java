package io.raftwood.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LargeResponseBudgetTest {
  private static final int LONGEST = (32 << 20) + 100;
  private static final Duration PATIENCE = Duration.ofHours(1);

  private final LargeResponseBudget answers = new LargeResponseBudget();

  @Test
  void twoOfTheLongestValuesHaveRoomAndShortAnswersAlwaysHave() {
    assertThat(answers.take(LONGEST)).isTrue();
    assertThat(answers.take(LONGEST)).isTrue();
    assertThat(answers.take(LONGEST)).isFalse();
    assertThat(answers.take(LargeResponseBudget.LONG_BYTES - 1)).isTrue();
    answers.left(LargeResponseBudget.LONG_BYTES - 1);
    assertThat(answers.take(LONGEST)).isFalse();
    answers.left(LONGEST);
    assertThat(answers.take(LONGEST)).isTrue();
  }

  @Test
  void whatIsLongerThanAllMayBeIsLetInAlone() {
    assertThat(answers.take(Integer.MAX_VALUE)).isTrue();
    assertThat(answers.take(LargeResponseBudget.LONG_BYTES)).isFalse();
    answers.left(Integer.MAX_VALUE);
    assertThat(answers.take(LargeResponseBudget.LONG_BYTES)).isTrue();
    assertThat(answers.take(Integer.MAX_VALUE)).isFalse();
  }

  @Test
  void thoseWhoWaitHaveTheirTurnsInOrder() {
    answers.take(LargeResponseBudget.BYTES_MAX);
    CompletableFuture<Boolean> first = answers.await(LONGEST, PATIENCE);
    CompletableFuture<Boolean> second = answers.await(LargeResponseBudget.LONG_BYTES, PATIENCE);
    assertThat(first).isNotDone();
    answers.left(LargeResponseBudget.BYTES_MAX);
    assertThat(first).isCompletedWithValue(true);
    assertThat(second).as("the first has yet to read").isNotDone();
    assertThat(answers.take(LargeResponseBudget.LONG_BYTES)).as("nobody overtakes").isFalse();
    answers.answered(LONGEST, Bytes.EMPTY);
    assertThat(second).isCompletedWithValue(true);
    answers.answered(LargeResponseBudget.LONG_BYTES, Bytes.EMPTY);
    assertThat(answers.take(Integer.MAX_VALUE)).as("both were short now").isTrue();
  }

  @Test
  void whoHasWaitedLongEnoughHoldsUpNobody() {
    answers.take(LONGEST);
    CompletableFuture<Boolean> hasty =
        answers.await(LargeResponseBudget.BYTES_MAX, Duration.ofMillis(1));
    CompletableFuture<Boolean> behind = answers.await(LONGEST, PATIENCE);
    assertThat(hasty.join()).isFalse();
    assertThat(behind.join()).isTrue();
  }

  @Test
  void whoComesWhenTooManyWaitIsRefusedAtOnce() {
    answers.take(LargeResponseBudget.BYTES_MAX);
    for (int i = 0; i < LargeResponseBudget.WAITING_MAX; i++) {
      assertThat(answers.await(LONGEST, PATIENCE)).isNotDone();
    }
    assertThat(answers.await(LONGEST, PATIENCE)).isCompletedWithValue(false);
  }

  @Test
  void whatMustBeSentTakesRoomFromTheOthers() {
    answers.take(LONGEST);
    answers.insist(Bytes.wrap(new byte[1 << 20]));
    assertThat(answers.take(LONGEST)).isFalse();
    answers.left(1 << 20);
    assertThat(answers.take(LONGEST)).isTrue();
  }
}
