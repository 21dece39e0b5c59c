package io.raftwood.kv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Glob;
import io.raftwood.fixtures.Seeds;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChannelSetTest {
  private final Random random = new Random(Seeds.chosen());

  @ParameterizedTest
  @CsvSource({"1, 500", "32, 12"})
  void noPatternsTakeMoreThanNineStepsForAByte(int patterns, int length) {
    String text =
        IntStream.range(0, patterns)
            .mapToObj(i -> "*" + "a".repeat(length) + i)
            .collect(Collectors.joining(","));
    LongAdder steps = new LongAdder();
    assertThat(
            ChannelSet.parse(text)
                .orElseThrow()
                .contains(Bytes.utf8("a".repeat(10_000)), steps::add))
        .isFalse();
    assertThat(steps.sum()).isBetween(10_000L, 90_000L);
  }

  @Test
  void aChannelIsInTheSetIfOnePatternMatches() {
    int matched = 0;
    for (int round = 0; round < 1000; round++) {
      String head = "x".repeat(random.nextInt(3) * random.nextInt(40));
      List<Glob> patterns =
          Stream.generate(() -> new Glob(draw(head, "a b \u00ff * * ? [ab] [^a] [] [ \\")))
              .limit(random.nextInt(8))
              .toList();
      ChannelSet channels = new ChannelSet(patterns);
      for (int i = 0; i < 50; i++) {
        Bytes channel = draw(head, "a a b b \u00ff * \\");
        boolean expected = patterns.stream().anyMatch(pattern -> pattern.matches(channel));
        assertThat(channels.contains(channel))
            .as("%s in %s", channel, patterns)
            .isEqualTo(expected);
        matched += expected ? 1 : 0;
      }
    }
    assertThat(matched).isBetween(5000, 45_000);
  }

  private Bytes draw(String head, String choices) {
    String[] parts = choices.split(" ", 0);
    return Bytes.utf8(
        head
            + random
                .ints(random.nextInt(6), 0, parts.length)
                .mapToObj(i -> parts[i])
                .collect(Collectors.joining()));
  }
}
