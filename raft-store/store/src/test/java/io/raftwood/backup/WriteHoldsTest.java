package io.raftwood.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WriteHoldsTest {
  private static final Duration LONG = Duration.ofHours(1);

  private final List<CompletableFuture<Void>> ends = new ArrayList<>();
  private CompletableFuture<Void> timer = new CompletableFuture<>();
  private final WriteHolds holds =
      new WriteHolds(
          end -> {
            ends.add(end);
            return Map.of("data-0", end.thenApply(done -> 7L));
          },
          () -> timer);

  @Test
  void overlappingHoldsDoNotAddUp() {
    CompletableFuture<Void> first = timer;
    assertThat(holds.hold("a", LONG)).isNotDone();
    timer = new CompletableFuture<>();
    assertThat(holds.hold("b", LONG)).isNotDone();
    holds.release("a");
    assertThat(holds.hold("c", LONG)).isNotDone();
    first.complete(null);
    assertThat(ends).allMatch(CompletableFuture::isDone);
    assertThat(holds.hold("d", LONG)).isNotDone();
  }

  @Test
  void aHoldAfterAGapGetsItsFullTime() {
    CompletableFuture<Void> first = timer;
    assertThat(holds.hold("a", LONG)).isNotDone();
    holds.release("a");
    timer = new CompletableFuture<>();
    CompletableFuture<?> second = holds.hold("b", LONG);
    first.complete(null);
    assertThat(second).isNotDone();
  }

  @Test
  void aHoldEndsByItself() {
    assertThat(holds.hold("a", Duration.ofMillis(1)).join()).isEqualTo(Map.of("data-0", 7L));
  }

  @Test
  void aBackupReplacesAndReleasesOnlyItsOwnHold() {
    for (String backup : List.of("a", "b", "a")) {
      assertThat(holds.hold(backup, LONG)).isNotDone();
    }
    assertThat(ends).map(CompletableFuture::isDone).containsExactly(true, false, false);
    holds.release("a");
    holds.release("unknown");
    assertThat(ends).map(CompletableFuture::isDone).containsExactly(true, false, true);
  }
}
