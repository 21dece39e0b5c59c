package io.raftwood.server.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapSizeTest {
  private static final long MIB = 1 << 20;

  @Test
  void theWarningNamesTheSizeThatWouldDo() {
    assertThat(HeapSize.warning(448 * MIB, 32 * MIB)).isEmpty();
    assertThat(HeapSize.warning(256 * MIB, 32 * MIB).orElseThrow()).contains("256 MiB", "to 448m");
    assertThat(HeapSize.warning(512 * MIB, 200 * MIB + 1).orElseThrow()).contains("to 617m");
  }
}
