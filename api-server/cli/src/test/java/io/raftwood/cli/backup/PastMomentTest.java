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
  @ValueSource(
      strings = {
        "10m",
        "2026-01-05T13:02:00.000Z",
        "2026-01-05T14:02+01:00",
        "2026-01-05T14:02:00+0100",
        "2026-01-05 14:02:00+01:00",
        "2026-01-05T14:02:00,000456789+01:00",
        "2026-01-05 18:32:00 +0530",
        "2026-01-05 08:02:00.000-05",
        "2026-01-05 13:02:00,000 UTC",
        "Mon Jan  5 13:02:00 UTC 2026",
        "Mon Jan  5 01:02:00 PM UTC 2026",
        "Mon  5 Jan 13:02:00 GMT 2026",
        "Mon 05 Jan 2026 01:02:00 PM UTC",
        "Mon Jan  5 10:02:00 -03 2026",
        "Mon, 05 Jan 2026 14:02:00 +0100",
        "Mon 2026-01-05 13:02:00 UTC",
        "05/Jan/2026:14:02:00 +0100",
        "@1767618120",
        "2026-01-05t13:02:00.0z",
        "2026-01-05T14:02:00+01",
        "1767618120",
        "1767618120.000456",
        "1767618120000"
      })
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
        "2026-01-05 14:02:00",
        "2026-02-30 14:02:00Z",
        "2026-01-05 14:02:00 UTC+1",
        "Mon Jan  5 14:02:00 CST 2026",
        "Tue Jan  5 14:02:00 UTC 2026",
        "20260105",
        "202601051402",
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

  @ParameterizedTest
  @ValueSource(
      strings = {"2026-01-05 13:12:00.12Z", "2026-01-05T13:12:00,120999+00:00", "@1767618720.1209"})
  void aFractionCountsToTheMillisecond(String text) {
    assertThat(PastMoment.parse(text, NOW).millis()).hasValue(NOW.toEpochMilli() + 120);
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
