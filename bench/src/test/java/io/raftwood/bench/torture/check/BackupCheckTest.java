package io.raftwood.bench.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackupCheckTest {
  private static final int ACKNOWLEDGED = 2;

  @Test
  void anyUnbrokenChainWithAllAcknowledgedRecordsIsOfOneMoment() {
    assertThat(violation(1, 0)).isEmpty();
    assertThat(violation(3, 1, 0, 2)).isEmpty();
  }

  @Test
  void gapsLossesAndRepetitionsAreNoticed() {
    assertThat(violation(0, 1, 3)).startsWith("record 2 is missing");
    assertThat(violation(0)).startsWith("record 1 is missing");
    assertThat(violation(0, 1, 0, 1)).isEqualTo("2 records come twice");
  }

  private static String violation(int... links) {
    String file =
        IntStream.of(links).mapToObj(BackupCheck::link).collect(Collectors.joining("0"))
            + SlotNames.name("other", 0);
    return BackupCheck.violation(file.getBytes(StandardCharsets.US_ASCII), ACKNOWLEDGED).orElse("");
  }
}
