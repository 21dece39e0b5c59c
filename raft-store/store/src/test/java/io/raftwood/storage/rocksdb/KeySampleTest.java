package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import org.junit.jupiter.api.Test;

class KeySampleTest {
  private final KeySample sample = new KeySample();

  @Test
  void countsDistinctKeys() {
    for (int write = 0; write < 300_000; write++) {
      sample.add(Bytes.utf8("key:" + write % 100_000));
    }
    assertThat(sample.count()).isBetween(75_000L, 125_000L);
    assertThat(sample.keys()).hasSize(1024).doesNotHaveDuplicates();
  }

  @Test
  void keepsFewOfLongKeys() {
    for (int key = 0; key < 100; key++) {
      sample.add(Bytes.utf8(key + "x".repeat(100_000)));
    }
    assertThat(sample.keys()).hasSize(2);
  }
}
