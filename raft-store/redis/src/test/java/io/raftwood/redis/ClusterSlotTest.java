package io.raftwood.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSlotTest {
  /** 12739 is the check value of CRC-16/XMODEM. */
  @ParameterizedTest
  @CsvSource({
    "123456789, 12739",
    "x{123456789}{y}, 12739",
    "'', 0",
    "{}{a}, 13650",
    "\u00e9\u20ac, 934"
  })
  void aKeyHasTheSlotThatClientsCompute(String key, int slot) {
    assertThat(ClusterSlot.of(Bytes.utf8(key))).isEqualTo(slot);
  }
}
