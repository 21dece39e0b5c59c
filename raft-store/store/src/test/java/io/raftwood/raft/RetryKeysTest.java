package io.raftwood.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RetryKeysTest {
  private final RetryKeys keys = new RetryKeys();

  @Test
  void aWriterIsLentToOneCommandAtATimeAndTheirNumberIsBounded() {
    List<CompletableFuture<Void>> outcomes = new ArrayList<>();
    List<RetryKey> lent = new ArrayList<>();
    for (int i = 0; i < RetryKeys.WRITERS_MAX; i++) {
      outcomes.add(new CompletableFuture<>());
      lent.add(lend(outcomes.get(i)).orElseThrow());
    }
    assertThat(lent.stream().map(RetryKey::writer).distinct().count()).isEqualTo(lent.size());
    assertThat(lend(new CompletableFuture<>())).isEmpty();

    outcomes.get(7).completeExceptionally(new IllegalStateException("failed"));

    RetryKey next = lend(new CompletableFuture<>()).orElseThrow();
    assertThat(next.writer()).isEqualTo(lent.get(7).writer());
    assertThat(next.sequence()).isGreaterThan(lent.get(7).sequence());
  }

  private Optional<RetryKey> lend(CompletableFuture<Void> outcome) {
    List<Optional<Bytes>> given = new ArrayList<>();
    var unused =
        keys.lend(key -> {
          given.add(key);
          return outcome;
        });
    return RetryKey.of(given.get(0));
  }
}
