package io.raftwood.cli.transfer.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyDigestsTest {
  @Test
  void moreKeysThanFitIntoMemoryArePairedOnceEach(@TempDir Path directory) {
    List<String> outcomes = new ArrayList<>();
    try (KeyDigests source = new KeyDigests(directory);
        KeyDigests cluster = new KeyDigests(directory)) {
      source.record(0, key(7, "read before it changed"));
      source.forget(0, key(7, "").id().name());
      for (int i = 0; i < 10_000; i++) {
        source.record(0, key(i, "v"));
        cluster.record(0, key(10_000 - i, i == 5 ? "other" : "v"));
      }
      source.join(
          cluster, (key, own, other) -> outcomes.add(own.differenceFrom(other, 1).orElse("")));
    }
    assertThat(outcomes)
        .hasSize(10_001)
        .filteredOn(outcome -> !outcome.isEmpty())
        .containsExactlyInAnyOrder(
            "missing in the cluster", "only in the cluster", "the value differs");
  }

  private static RecordItem key(int number, String value) {
    return new RecordItem(
        RecordId.key(Bytes.utf8(number + "k".repeat(1000))), 1, 0, 0, Bytes.utf8(value));
  }
}
