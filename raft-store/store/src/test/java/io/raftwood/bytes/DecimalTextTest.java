package io.raftwood.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecimalTextTest {
  @ParameterizedTest
  @ValueSource(longs = {0, 9, 10, 99, 100, -1, -9, -10, Long.MAX_VALUE, Long.MIN_VALUE})
  void aNumberIsWrittenAsJavaWritesIt(long number) {
    String text = Long.toString(number);
    assertThat(DecimalText.format(number).toUtf8()).isEqualTo(text);
    assertThat(DecimalText.length(number)).isEqualTo(text.length());
  }
}
