package io.raftwood.server.settings;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class HeapSizeTest {
  private static final long MIB = 1 << 20;

  @Test
  void tooSmallAHeapIsRefusedWithTheSizeThatWouldDo() {
    assertThatCode(() -> HeapSize.require(448 * MIB, 32 * MIB)).doesNotThrowAnyException();
    assertThatThrownBy(() -> HeapSize.require(256 * MIB, 32 * MIB))
        .isInstanceOf(StartFailedException.class)
        .hasMessageContainingAll("256 MiB", "RAFTWOOD_HEAP to 448m");
    assertThatThrownBy(() -> HeapSize.require(512 * MIB, 200 * MIB + 1))
        .hasMessageContaining("RAFTWOOD_HEAP to 617m");
  }
}
