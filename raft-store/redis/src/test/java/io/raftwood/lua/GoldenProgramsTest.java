package io.raftwood.lua;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Outcomes and counts are part of the log's format: a build that changes one needs a feature level,
 * and must keep these for older entries.
 */
class GoldenProgramsTest {
  @ParameterizedTest
  @ValueSource(strings = {GoldenPrograms.AS_IN_REDIS, GoldenPrograms.UNLIKE_REDIS})
  void programsKeepTheirOutcomesAndCounts(String file) {
    List<GoldenPrograms.Program> pinned = GoldenPrograms.read(file);
    List<GoldenPrograms.Program> actual =
        pinned.stream()
            .map(GoldenPrograms.Program::source)
            .map(s -> new GoldenPrograms.Program(s, Programs.show(s), GoldenPrograms.counts(s)))
            .toList();

    assertThat(actual).isNotEmpty().containsExactlyElementsOf(pinned);
  }

  /** The checksum also changes with {@code grammar.txt} and {@code show.lua}. */
  @Test
  void randomProgramsKeepTheirOutcomesAndCounts() {
    assertThat(checksum()).isEqualTo(2727460901L);
  }

  static long checksum() {
    RandomPrograms programs = new RandomPrograms(1);
    CRC32 checksum = new CRC32();
    for (String topic : RandomPrograms.TOPICS) {
      for (int i = 0; i < 500; i++) {
        Budget budget = Budget.standard();
        String outcome = Programs.show(List.of(programs.next(topic)), budget);
        checksum.update(Values.bytes(outcome + " " + budget.steps() + " " + budget.bytes()));
      }
    }
    return checksum.getValue();
  }
}
