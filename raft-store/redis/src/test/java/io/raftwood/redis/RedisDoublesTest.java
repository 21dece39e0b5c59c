package io.raftwood.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisDoublesTest {
  /** The right column is what {@code %.17g} of C makes. */
  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "-0.0, 0",
    "3, 3",
    "-3.5, -3.5",
    "0.1, 0.10000000000000001",
    "0.0001, 0.0001",
    "0.00001, 1.0000000000000001e-05",
    "1e16, 10000000000000000",
    "1e17, 1e+17",
    "1.5e20, 1.5e+20",
    "123456789012345678, 1.2345678901234568e+17",
    "1700000000.123, 1700000000.1229999",
    "1e100, 1e+100",
    "1.7976931348623157e308, 1.7976931348623157e+308",
    "4.9e-324, 4.9406564584124654e-324",
    "Infinity, inf",
    "-Infinity, -inf"
  })
  void doublesAreWrittenAsByRedis(double number, String text) {
    assertThat(RedisDoubles.text(number)).isEqualTo(text);
  }

  @Test
  void whatIsWrittenIsReadAsTheSameNumber() {
    SplittableRandom random = new SplittableRandom(5);
    for (int i = 0; i < 2_000; i++) {
      double number = Double.longBitsToDouble(random.nextLong());
      if (!Double.isNaN(number)) {
        String text = RedisDoubles.text(number);
        assertThat(RedisDoubles.number(Bytes.utf8(text))).as(text).hasValue(number);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "5, 5",
    "+5, 5",
    "-.5, -0.5",
    "5., 5",
    "1e3, 1000",
    "1E+03, 1000",
    "0x10, 16",
    "-0X1.8p1, -3",
    "0x0e, 14",
    "-0, 0",
    "0e999, 0",
    "InF, Infinity",
    "-infinity, -Infinity"
  })
  void doublesAreReadAsByRedis(String text, double number) {
    assertThat(RedisDoubles.number(Bytes.utf8(text))).hasValue(number);
  }

  @Test
  void otherWordsAreNoNumbers() {
    for (String text :
        List.of("", "-", ".", "x", "1 ", " 1", "1f", "1d", "nan", "1e", "0x", "0x1p", "\u0661")) {
      assertThat(RedisDoubles.number(Bytes.utf8(text))).as(text).isEmpty();
      assertThat(RedisDoubles.nearest(Bytes.utf8(text))).as(text).isEmpty();
    }
    for (String text : List.of("1e999", "-1e999", "1e-999", "0x1p-9999")) {
      assertThat(RedisDoubles.number(Bytes.utf8(text))).as(text).isEmpty();
      assertThat(RedisDoubles.nearest(Bytes.utf8(text))).as(text).isPresent();
    }
    assertThat(RedisDoubles.number(Bytes.utf8("1".repeat(401)))).isEmpty();
  }
}
