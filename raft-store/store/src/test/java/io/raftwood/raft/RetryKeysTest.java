package io.raftwood.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RetryKeysTest {
  private final RetryKeys keys = new RetryKeys(() -> Feature.TRANSACTION_RETRIES.level());

  @Test
  void aWriterIsLentToOneCommandAtATimeAndTheirNumberIsBounded() {
    List<CompletableFuture<Void>> outcomes = new ArrayList<>();
    List<RetryKey> lent = new ArrayList<>();
    for (int i = 0; i < RetryKeys.WRITERS_MAX; i++) {
      outcomes.add(new CompletableFuture<>());
      lent.add(lend(Feature.TRANSACTION_RETRIES.level(), outcomes.get(i)).orElseThrow());
    }
    assertThat(lent.stream().map(RetryKey::writer).distinct().count()).isEqualTo(lent.size());
    assertThat(lend(Feature.TRANSACTION_RETRIES.level(), new CompletableFuture<>())).isEmpty();

    outcomes.get(7).completeExceptionally(new IllegalStateException("failed"));

    RetryKey next =
        lend(Feature.TRANSACTION_RETRIES.level(), new CompletableFuture<>()).orElseThrow();
    assertThat(next.writer()).isEqualTo(lent.get(7).writer());
    assertThat(next.sequence()).isGreaterThan(lent.get(7).sequence());
  }

  @Test
  void belowTheLevelThereIsNoKey() {
    assertThat(lend(Feature.PLAIN_RETRIES.level(), new CompletableFuture<>())).isEmpty();
  }

  private Optional<RetryKey> lend(int level, CompletableFuture<Void> outcome) {
    List<Optional<Bytes>> given = new ArrayList<>();
    var unused =
        keys.lend(
            level,
            key -> {
              given.add(key);
              return outcome;
            });
    return RetryKey.of(given.get(0));
  }
}
