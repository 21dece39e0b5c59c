package io.raftwood.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.raft.RecoveryTarget;
import io.raftwood.raft.RecoveryWindow;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PastMomentTest {
  private static final Instant NOW = Instant.parse("2026-01-05T13:12:00Z");

  @ParameterizedTest
  @ValueSource(strings = {"10m", "2026-01-05T13:02:00.000Z", "2026-01-05T14:02+01:00"})
  void aTimeOrAnAgeIsTheTargetOfEveryGroup(String text) {
    assertThat(PastMoment.parse(text, NOW).targetOf("data-7"))
        .contains(RecoveryTarget.ofTime(NOW.toEpochMilli() - 600_000));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "10",
        "-1m",
        "14:02",
        "2026-01-05T14:02:00",
        "a=",
        "a=-1",
        "a=1,",
        "a=1,a=2",
        "+999999999-01-01T00:00Z"
      })
  void anythingAmbiguousIsRefused(String text) {
    assertThatThrownBy(() -> PastMoment.parse(text, NOW))
        .isInstanceOf(CommandFailedException.class)
        .hasMessageContaining("--at: ");
  }

  @Test
  void theLastMillisecondOfAClosedWindowMayLackEntries() {
    RecoveryWindow window = new RecoveryWindow(1, 100, 9, 200, false);
    assertThat(window.admits(RecoveryTarget.ofIndex(9))).isTrue();
    assertThat(window.admits(RecoveryTarget.ofTime(199))).isTrue();
    assertThat(window.admits(RecoveryTarget.ofTime(200))).isFalse();
  }

  @Test
  void aLagOrLeadIsWarnedOf() {
    assertThat(PastReader.skew("g", JSONObject.of("lagMillis", 300))).isEmpty();
    assertThat(PastReader.skew("g", JSONObject.of("lagMillis", 9000)).orElseThrow())
        .contains("9 s behind", "newer");
    assertThat(PastReader.skew("g", JSONObject.of("leadMillis", 9000)).orElseThrow())
        .contains("9 s ahead", "older");
  }
}
