package io.raftwood.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackgroundClassDataTest {
  @ParameterizedTest
  @CsvSource({
    "server, 16, 16, true",
    "server, 8, 16, false",
    "server, 2, 2, false",
    "dev, 8, 16, true",
    "dev, 2, 16, false"
  })
  void aRunNeedsMemoryToSpare(String command, long usableGib, long machineGib, boolean runs) {
    assertThat(BackgroundClassData.hasMemory(command, usableGib << 30, machineGib << 30))
        .isEqualTo(runs);
  }
}
