package io.raftwood.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FrameTest {
  private static final int PAGE = 4096;

  /** Each page that a frame touches is written by its sync, and the first one was before, too. */
  @Test
  void aFrameTouchesNoMorePagesThanItFills() {
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 100_000; round++) {
      int position = Frame.aligned(random.nextInt(8 << 20));
      int size = Frame.HEADER_BYTES + random.nextInt(random.nextBoolean() ? 300 : 20_000);
      int start = position + Frame.gap(position, size);

      String what = size + " bytes behind " + position;
      int touched = (start + size - 1) / PAGE - start / PAGE + 1;
      assertThat(touched).as(what).isEqualTo((size + PAGE - 1) / PAGE);
      assertThat(start == position || start % PAGE == 0).as(what).isTrue();
    }
  }

  @Test
  void noRoomIsLeftThatTheFrameCouldUse() {
    assertThat(Frame.gap(4000, 96)).isZero();
    assertThat(Frame.gap(4000, 97)).isEqualTo(96);
    assertThat(Frame.gap(4096, 5000)).isZero();
    assertThat(Frame.gap(4104, 4097)).isZero();
  }
}
