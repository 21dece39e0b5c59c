package io.raftwood.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The fuzzer's target on seeded input, without the fuzzer. */
class LuaFuzzTargetTest {
  private static final int ROUNDS = Integer.getInteger("raftwood.lua.fuzz-rounds", 3000);

  private final SplittableRandom random = new SplittableRandom(1);

  static IntStream uses() {
    return IntStream.range(0, LuaFuzzTarget.USES.size());
  }

  @ParameterizedTest
  @MethodSource("uses")
  void damagedSamplesRaiseOnlyLuaErrors(int use) {
    String sample = LuaFuzzTarget.samples().get(use);
    assertThat(LuaFuzzTarget.completes(use, sample)).isTrue();
    for (int i = 0; i < ROUNDS; i++) {
      play(use, damaged(sample));
    }
  }

  @Test
  void damagedProgramsRaiseOnlyLuaErrors() {
    RandomPrograms programs = new RandomPrograms(1);
    for (int i = 0; i < ROUNDS; i++) {
      play(0, programs.damaged());
    }
  }

  private String damaged(String sample) {
    StringBuilder input = new StringBuilder(sample);
    for (int edits = 1 + random.nextInt(4); edits > 0; edits--) {
      int start = random.nextInt(input.length() + 1);
      char inserted =
          random.nextBoolean()
              ? sample.charAt(random.nextInt(sample.length()))
              : (char) random.nextInt(256);
      input.replace(start, start + random.nextInt(4), String.valueOf(inserted));
    }
    return input.toString();
  }

  private static void play(int use, String input) {
    assertThatCode(() -> LuaFuzzTarget.completes(use, input))
        .as(() -> HexFormat.of().formatHex(Values.bytes(input)))
        .doesNotThrowAnyException();
  }
}
